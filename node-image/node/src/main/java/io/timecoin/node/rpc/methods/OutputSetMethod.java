package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.store.query.UtxoSetSummary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Implements {@code gettxoutsetinfo}. It scans the whole UTXO set, so one scan runs at a time, on its own thread. If
 * the scan outlasts a call, that call fails with BUSY and a later one gets the result.
 */
final class OutputSetMethod {
    /** Shorter than the server's response timeout. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    /** An uncollected result is stale this long after its scan began. */
    private static final Duration RESULT_TTL = Duration.ofMinutes(1);

    private final NodeQuery node;
    private final ReentrantLock asking = new ReentrantLock();
    private Optional<Scan> reading = Optional.empty();

    private record Scan(FutureTask<UtxoSetSummary> work, long begunNanos) {
        boolean isOutOfDate() {
            return work.isDone() && System.nanoTime() - begunNanos > RESULT_TTL.toNanos();
        }
    }

    private OutputSetMethod(NodeQuery node) {
        this.node = node;
    }

    static List<Method> of(NodeQuery node) {
        OutputSetMethod outputs = new OutputSetMethod(node);
        return List.of(
                new Method("gettxoutsetinfo", CLIENT, LIGHT, List.of(), _ -> outputs.info()));
    }

    private JsonNode info() throws CallException, InterruptedException {
        if (!asking.tryLock()) {
            throw busy();
        }
        try {
            Scan current = reading.filter(last -> !last.isOutOfDate()).orElseGet(this::begin);
            reading = Optional.of(current);
            UtxoSetSummary set = current.work().get(CALL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            reading = Optional.empty();
            return json(set);
        } catch (TimeoutException e) {
            throw busy();
        } catch (ExecutionException e) {
            reading = Optional.empty();
            throw new IllegalStateException("the UTXO set cannot be read", e.getCause());
        } finally {
            asking.unlock();
        }
    }

    private Scan begin() {
        FutureTask<UtxoSetSummary> work = new FutureTask<>(node.ledger()::utxoSetSummary);
        Thread.ofPlatform().daemon().name("output-set").start(work);
        return new Scan(work, System.nanoTime());
    }

    private static CallException busy() {
        return new CallException(ErrorCode.BUSY, "the UTXO set scan is still running: try again");
    }

    /** The reference node also reports the output count as {@code transactions}. */
    private static JsonNode json(UtxoSetSummary set) {
        return Json.object()
                .put("bestblock", set.block().toHex())
                .put("disk_size", 0)
                .put("hash", set.hash().toHex())
                .put("height", set.height())
                .put("total_amount", Amounts.decimal(set.value()))
                .put("transactions", set.outputs())
                .put("txouts", set.outputs());
    }
}
