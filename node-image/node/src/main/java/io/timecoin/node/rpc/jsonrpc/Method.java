package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A method that clients call.
 *
 * @param parameters their names in order; all may be left out as far as the body allows
 */
public record Method(String name, List<String> parameters, Body body) {
    public Method {
        parameters = List.copyOf(parameters);
    }

    /** What a method does. */
    @FunctionalInterface
    public interface Body {
        JsonNode call(Parameters parameters) throws CallException, InterruptedException;
    }

    /**
     * A body that hands its work on, in order, and has a small result. Of such calls that follow each other in a batch, all
     * begin before any is awaited.
     */
    public interface Pipelined extends Body {
        Result begin(Parameters parameters) throws CallException;

        @Override
        default JsonNode call(Parameters parameters) throws CallException, InterruptedException {
            return begin(parameters).await();
        }
    }

    /** Of a call that has begun. */
    @FunctionalInterface
    public interface Result {
        JsonNode await() throws CallException, InterruptedException;
    }
}
