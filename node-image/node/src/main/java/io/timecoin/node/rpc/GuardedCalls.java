package io.timecoin.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.http.Payload;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc.Invoker;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import io.timecoin.node.rpc.methods.NodeUnavailableException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/**
 * Enforces the caller's permissions and the node's memory budget on each call. A rejected call fails on its own,
 * without affecting its batch or WebSocket.
 */
final class GuardedCalls {
    /** Each may use about 20 MB of heap for a full block. Further calls wait. */
    private static final int MAX_CONCURRENT_HEAVY = 2;

    private final Semaphore bulky = new Semaphore(MAX_CONCURRENT_HEAVY, true);

    /**
     * Returns the invoker for one request or message. Only {@link Payload#of(JsonNode)} can serialize its results.
     *
     * @param memory the lease that results are charged to
     */
    Invoker invoker(boolean administrator, MemoryBudget.Lease memory) {
        return (method, parameters) -> {
            if (!administrator && method.access() == Method.Access.ADMINISTRATOR) {
                throw new CallException(
                        ErrorCode.FORBIDDEN,
                        "a client token cannot call " + method.name() + ": present the node's own token or cookie");
            }
            if (method.body() instanceof Method.Pipelined pipelined) {
                Method.Result begun = orBusy(() -> pipelined.begin(parameters));
                return () -> orBusy(begun::await);
            }
            JsonNode result = orBusy(() -> callThrottled(method, parameters, memory));
            return () -> result;
        };
    }

    private interface Work<T> {
        T run() throws CallException, InterruptedException;
    }

    private static <T> T orBusy(Work<T> work) throws CallException, InterruptedException {
        try {
            return work.run();
        } catch (NodeUnavailableException e) {
            throw new CallException(ErrorCode.BUSY, e.getMessage());
        } catch (CancellationException e) {
            throw new InterruptedException("the caller has gone: " + e.getMessage());
        }
    }

    private JsonNode callThrottled(Method method, Parameters parameters, MemoryBudget.Lease memory)
            throws CallException, InterruptedException {
        if (method.weight() == Method.Weight.LIGHT) {
            return call(method, parameters, memory);
        }
        bulky.acquire();
        try {
            return call(method, parameters, memory);
        } finally {
            bulky.release();
        }
    }

    private static JsonNode call(Method method, Parameters parameters, MemoryBudget.Lease memory)
            throws CallException, InterruptedException {
        return Payload.within(memory, method.body().call(parameters))
                .orElseThrow(() ->
                        new CallException(
                                ErrorCode.BUSY,
                                "the result exceeds the available RPC memory: try again, or request less data"))
                .embedded();
    }
}
