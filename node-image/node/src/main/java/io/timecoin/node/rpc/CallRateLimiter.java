package io.timecoin.node.rpc;

import io.timecoin.node.rpc.jsonrpc.JsonRpc.CallBudget;
import io.timecoin.node.step.BoundedMap;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Rate-limits calls per client address, with a token bucket that holds two seconds' worth. */
final class CallRateLimiter {
    /** Maximum addresses tracked; an evicted one starts again with a full bucket. */
    private static final int MAX_CLIENTS = 1_024;

    private static final int BURST_SECONDS = 2;
    private static final double NANOS_PER_SECOND = 1e9;

    private final int callsPerSecond;
    private final LongSupplier nanoTime;

    /** Ordered by the time of the last call. */
    private final Map<InetAddress, Bucket> buckets = new BoundedMap<>(MAX_CLIENTS);

    /**
     * @param nanoTime a monotonic clock
     */
    CallRateLimiter(int callsPerSecond, LongSupplier nanoTime) {
        this.callsPerSecond = callsPerSecond;
        this.nanoTime = nanoTime;
    }

    private record Bucket(double tokens, long at) {}

    /** Returns a client's budget, which is thread-safe. */
    CallBudget of(InetAddress client) {
        return calls -> take(client, calls);
    }

    private synchronized boolean take(InetAddress client, int calls) {
        long now = nanoTime.getAsLong();
        double full = (double) BURST_SECONDS * callsPerSecond;
        Bucket before = Objects.requireNonNullElse(buckets.remove(client), new Bucket(full, now));
        double filled = (double) (now - before.at()) / NANOS_PER_SECOND * (double) callsPerSecond;
        double tokens = Math.min(full, before.tokens() + filled);
        boolean enough = tokens >= (double) calls;
        buckets.put(client, new Bucket(enough ? tokens - (double) calls : tokens, now));

        return enough;
    }
}
