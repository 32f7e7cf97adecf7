package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.JsonNode;

/** Invokers for tests that call methods without a server. */
public final class Invokers {
    /** Calls a method without checking permissions or memory. */
    public static final JsonRpc.Invoker DIRECT =
            (method, parameters) -> {
                if (method.body() instanceof Method.Pipelined pipelined) {
                    return pipelined.begin(parameters);
                }
                JsonNode result = method.body().call(parameters);
                return () -> result;
            };

    private Invokers() {}
}
