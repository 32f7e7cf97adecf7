package io.timecoin.node.app.runtime;

import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Limits how many payments from this node's clients are in flight (not yet final). More than the masternodes can
 * approve would only queue on the connections, ahead of block votes. Thread-safe.
 */
final class InFlightPayments {
    /** The initial and minimum limit, to which it shrinks when payments are slow. */
    static final int MIN_LIMIT = 64;

    /** The maximum limit, reached under load while payments are fast: larger batches cost less per payment. */
    static final int MAX_LIMIT = 256;

    /** The limit grows while finality is this fast. A vote queues about as long at each of a block's three steps. */
    static final Duration TARGET_LATENCY = Duration.ofMillis(350);

    /** A payment that is not final by then may never be, as with a double spend, so it gives up its slot. */
    static final Duration SLOT_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Payments that may queue under overload. This is below one WebSocket's limit of concurrent calls, so that the node
     * keeps reading and rejects the rest; unread calls would queue in the socket without bound.
     */
    static final int MAX_WAITING = 32;

    /** Overload ends when no payment has hit the limit for this long. */
    static final Duration OVERLOAD_ENDS_AFTER = Duration.ofMillis(500);

    /** A payment that requests a slot. It is admitted or refused exactly once, on any thread, and must not block. */
    interface SlotRequest {
        Hash txid();

        void admitted();

        void refused();
    }

    private record Waiting(SlotRequest request, long deadline) {}

    private final LongSupplier nanoTime;

    /** Admission time by transaction ID, oldest first. */
    private final SequencedMap<Hash, Long> open = new LinkedHashMap<>();

    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /** Start and end of the latest period in which payments hit the limit. */
    private long crowdedSince;

    private long crowdedUntil;
    private int room = MIN_LIMIT;

    /**
     * @param nanoTime a monotonic clock
     */
    InFlightPayments(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.crowdedSince = nanoTime.getAsLong() - OVERLOAD_ENDS_AFTER.toNanos() - 1;
        this.crowdedUntil = crowdedSince;
    }

    /**
     * Admits payments in call order, or at once if already in flight. A burst may queue, but once the limit has been
     * hit continuously for half the timeout, payments beyond {@link #MAX_WAITING} are refused immediately.
     *
     * @param patience the timeout after which a queued payment is refused
     */
    synchronized void acquire(SlotRequest request, Duration patience) {
        long now = nanoTime.getAsLong();
        if (!isSaturated(now) && waiting.isEmpty()) {
            room = MIN_LIMIT;
        }
        advance(now);
        if (open.containsKey(request.txid()) || hasFreeSlot(now)) {
            admit(request, now);
        } else if (isOverloaded(patience, now)) {
            request.refused();
        } else {
            waiting.add(new Waiting(request, now + patience.toNanos()));
        }
    }

    /** Frees the slot of a final, rejected or dropped payment. Returns its time in flight, if it held a slot. */
    synchronized Optional<Duration> release(Hash txid) {
        Long since = open.remove(txid);
        if (since == null) {
            return Optional.empty();
        }
        long now = nanoTime.getAsLong();
        Duration took = Duration.ofNanos(now - since);
        boolean grows = took.compareTo(TARGET_LATENCY) <= 0 && (isSaturated(now) || !waiting.isEmpty());
        room = Math.clamp(grows ? room + 1 : room - 1, MIN_LIMIT, MAX_LIMIT);
        advance(now);
        return Optional.of(took);
    }

    /** Admits queued payments that fit and refuses expired ones. There is no timer: a timed-out waiter calls it. */
    synchronized void advance() {
        advance(nanoTime.getAsLong());
    }

    private void advance(long now) {
        while (!waiting.isEmpty()) {
            if (hasFreeSlot(now)) {
                admit(waiting.remove().request(), now);
            } else if (now - waiting.element().deadline() >= 0) {
                waiting.remove().request().refused();
            } else {
                return;
            }
        }
    }

    private boolean hasFreeSlot(long now) {
        return open.size() < room || now - open.firstEntry().getValue() >= SLOT_TIMEOUT.toNanos();
    }

    private void admit(SlotRequest request, long now) {
        if (open.putIfAbsent(request.txid(), now) == null && open.size() > room) {
            open.pollFirstEntry();
        }
        request.admitted();
    }

    private boolean isSaturated(long now) {
        return now - crowdedUntil <= OVERLOAD_ENDS_AFTER.toNanos();
    }

    private boolean isOverloaded(Duration patience, long now) {
        if (!isSaturated(now)) {
            crowdedSince = now;
        }
        crowdedUntil = now;
        return waiting.size() >= MAX_WAITING && now - crowdedSince >= patience.toNanos() / 2;
    }
}
