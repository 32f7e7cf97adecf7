package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A JSON-RPC method.
 *
 * @param parameters the parameter names in positional order; the body decides which are required
 */
public record Method(String name, List<String> parameters, Body body) {
    public Method {
        parameters = List.copyOf(parameters);
    }

    /** The implementation of a method. */
    @FunctionalInterface
    public interface Body {
        JsonNode call(Parameters parameters) throws CallException, InterruptedException;
    }

    /**
     * A body that queues its work in order and has a small result. Consecutive calls of this kind in a batch all start
     * before any is awaited.
     */
    public interface Pipelined extends Body {
        Result begin(Parameters parameters) throws CallException;

        @Override
        default JsonNode call(Parameters parameters) throws CallException, InterruptedException {
            return begin(parameters).await();
        }
    }

    /** The pending result of a started call. */
    @FunctionalInterface
    public interface Result {
        JsonNode await() throws CallException, InterruptedException;
    }
}
