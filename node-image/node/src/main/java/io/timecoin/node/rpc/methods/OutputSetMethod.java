package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.jsonrpc.CallException;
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
import java.util.function.LongSupplier;

/**
 * Implements {@code gettxoutsetinfo}. It scans the whole UTXO set, so one scan runs at a time, on its own thread. If
 * the scan outlasts a call, that call fails with BUSY and a later one gets the result. A scan ends early when the calls
 * cease.
 */
final class OutputSetMethod {
    /** Shorter than the server's response timeout. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    /** A scan ends this long after the last call, which leaves a person the time to repeat a command. */
    static final Duration ABANDONED_AFTER = Duration.ofSeconds(30);

    /** An uncollected result is stale this long after its scan ended. */
    static final Duration RESULT_TTL = Duration.ofMinutes(1);

    private final NodeQuery node;
    private final LongSupplier nanoTime;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile Optional<Scan> reading = Optional.empty();
    private volatile long lastCall;

    private final class Scan {
        private final FutureTask<Optional<UtxoSetSummary>> work = new FutureTask<>(this::run);
        private volatile int percentDone;
        private volatile boolean isAbandoned;
        private volatile long ended;

        private Optional<UtxoSetSummary> run() {
            try {
                return node.ledger().utxoSetSummary(this::proceed);
            } finally {
                ended = nanoTime.getAsLong();
            }
        }

        private boolean proceed(int percent) {
            percentDone = percent;
            isAbandoned = nanoTime.getAsLong() - lastCall > ABANDONED_AFTER.toNanos();
            return !isAbandoned;
        }

        private boolean isUsable() {
            boolean isStale = work.isDone() && nanoTime.getAsLong() - ended > RESULT_TTL.toNanos();
            return !isAbandoned && !isStale;
        }
    }

    private OutputSetMethod(NodeQuery node, LongSupplier nanoTime) {
        this.node = node;
        this.nanoTime = nanoTime;
    }

    static List<Method> of(NodeQuery node, LongSupplier nanoTime) {
        OutputSetMethod outputs = new OutputSetMethod(node, nanoTime);
        return List.of(new Method("gettxoutsetinfo", CLIENT, LIGHT, List.of(), _ -> outputs.info()));
    }

    private JsonNode info() throws CallException, InterruptedException {
        lastCall = nanoTime.getAsLong();
        if (!asking.tryLock()) {
            throw busy();
        }
        try {
            Scan current = reading.filter(Scan::isUsable).orElseGet(this::begin);
            reading = Optional.of(current);
            Optional<UtxoSetSummary> set = current.work.get(CALL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            reading = Optional.empty();
            return json(set.orElseThrow(this::busy));
        } catch (TimeoutException e) {
            throw busy();
        } catch (ExecutionException e) {
            reading = Optional.empty();
            throw new IllegalStateException("the UTXO set cannot be read", e.getCause());
        } finally {
            lastCall = nanoTime.getAsLong();
            asking.unlock();
        }
    }

    private Scan begin() {
        Scan scan = new Scan();
        Thread.ofPlatform().daemon().name("output-set").start(scan.work);
        return scan;
    }

    private CallException busy() {
        return CallException.unfinished(
                "the scan of the UTXO set",
                reading.map(scan -> scan.percentDone).orElse(0),
                "call again within " + ABANDONED_AFTER.toSeconds() + " s, or it stops");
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
