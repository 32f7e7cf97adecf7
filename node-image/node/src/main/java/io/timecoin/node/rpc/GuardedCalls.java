package io.timecoin.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.http.Payload;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc.Invoker;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Runs each call within the caller's permissions and the node's memory. A call that is refused fails alone, not the batch
 * or the WebSocket that it came with.
 */
final class GuardedCalls {
    /** Methods that a client token does not open. */
    private static final Set<String> ADMINISTRATIVE =
            Set.of(
                    "stop",
                    "previewrecovery",
                    "declarerecovery",
                    "stagerecovery",
                    "signrecovery",
                    "completerecovery",
                    "withdrawrecovery");

    /** Methods that load whole blocks or build long lists before their result can be charged to the budget. */
    private static final Set<String> BULKY =
            Set.of(
                    "decoderawtransaction",
                    "getaddresshistory",
                    "getblock",
                    "getrawblock",
                    "getrawmempool",
                    "getrawtransaction",
                    "gettransaction",
                    "listtransfers",
                    "listunspent");

    /** Each may take some 20 MB of heap for a full block. Further ones wait. */
    private static final int BULKY_AT_ONCE = 2;

    private final Semaphore bulky = new Semaphore(BULKY_AT_ONCE, true);

    /**
     * For the calls of one request or message. Its results can only be written by {@link Payload#of(JsonNode)}.
     *
     * @param memory what the results are charged to
     */
    Invoker invoker(boolean administrator, MemoryBudget.Lease memory) {
        return (method, parameters) -> {
            if (!administrator && ADMINISTRATIVE.contains(method.name())) {
                throw new CallException(
                        ErrorCode.FORBIDDEN,
                        "a client token cannot call "
                                + method.name()
                                + ": present the node's own token or cookie");
            }
            if (method.body() instanceof Method.Pipelined pipelined) {
                Method.Result begun = pipelined.begin(parameters);
                return () -> orBusy(begun);
            }
            JsonNode result = orBusy(() -> callInTurn(method, parameters, memory));
            return () -> result;
        };
    }

    private static JsonNode orBusy(Method.Result result)
            throws CallException, InterruptedException {
        try {
            return result.await();
        } catch (NodeUnavailableException e) {
            throw new CallException(ErrorCode.BUSY, e.getMessage());
        }
    }

    private JsonNode callInTurn(Method method, Parameters parameters, MemoryBudget.Lease memory)
            throws CallException, InterruptedException {
        if (!BULKY.contains(method.name())) {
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
                                "the result does not fit into the memory for requests and answers now:"
                                        + " try again, or ask for less at once"))
                .embedded();
    }
}
