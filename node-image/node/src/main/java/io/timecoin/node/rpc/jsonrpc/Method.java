package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A JSON-RPC method.
 *
 * @param parameters the parameter names in positional order; the body decides which are required
 */
public record Method(String name, Access access, Weight weight, List<String> parameters, Body body) {
    public Method {
        parameters = List.copyOf(parameters);
    }

    /** Who may call a method. */
    public enum Access {
        /** Callers with a client token, or with the node's own token or cookie. */
        CLIENT,
        /** Only callers with the node's own token or cookie. */
        ADMINISTRATOR
    }

    /** The memory that a call needs before its result can be charged to the budget. */
    public enum Weight {
        LIGHT,
        /** It loads whole blocks or builds long lists, so only a few such calls run at once. */
        HEAVY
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
        Result begin(Parameters parameters) throws CallException, InterruptedException;

        /** Whether this call reads the effects of earlier calls as it begins, so that those must end first. */
        default boolean awaitsEarlier(Parameters parameters) {
            return false;
        }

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
