package io.timecoin.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;

/**
 * A JSON-RPC method with its parameters and the type of its result. {@link Calls} creates them; {@link RpcClient} and
 * {@link RpcSocket} send them.
 */
public final class Call<T> {
    private final String method;
    private final List<?> parameters;
    private final Function<JsonNode, T> reader;

    /**
     * @param reader throws {@link IllegalArgumentException} for a malformed result
     */
    Call(String method, List<?> parameters, Function<JsonNode, T> reader) {
        this.method = method;
        this.parameters = List.copyOf(parameters);
        this.reader = reader;
    }

    /** Returns the same call with the raw JSON as its result. */
    public Call<JsonNode> asJson() {
        return new Call<>(method, parameters, Function.identity());
    }

    String method() {
        return method;
    }

    List<?> parameters() {
        return parameters;
    }

    T read(JsonNode result) throws RpcException {
        try {
            return reader.apply(result);
        } catch (IllegalArgumentException e) {
            throw RpcException.malformed(method, e);
        }
    }
}
