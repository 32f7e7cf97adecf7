package io.timecoin.node.app;

import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Payments of this node's clients that are not final yet. Their number is bounded: more than masternodes can approve would
 * only wait on the links, and the votes for blocks behind them. Any thread may use it.
 */
final class OpenPayments {
    /** Payments on their way at once: at 1,500 a second over four nodes, those of 170 ms. */
    static final int MOST = 64;

    /** Whatever is not final by then may never be, as two payments with one coin are, and keeps no room. */
    static final Duration KEPT_FOR = Duration.ofSeconds(5);

    /**
     * Calls that may wait for room under overload. Fewer than one WebSocket has in work, so that the node reads on and refuses
     * the rest: unread calls would queue in the socket without any limit.
     */
    static final int MOST_WAITING = 32;

    /** Overload has ended when no call has found the room taken for this long. */
    static final Duration OVERLOAD_ENDS_AFTER = Duration.ofMillis(500);

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition room = lock.newCondition();

    /** When each came in, oldest first. */
    private final Map<Hash, Long> open = new LinkedHashMap<>();

    private int waiting;

    /** The first and the last moment of the newest period in which calls found the room taken. */
    private long crowdedSince;

    private long crowdedUntil;

    /** @param nanoTime a clock that never goes back */
    OpenPayments(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.crowdedSince = nanoTime.getAsLong();
        this.crowdedUntil = crowdedSince;
    }

    /**
     * Waits for room, unless the payment has some already; false if there was none in time. A burst may wait, but once calls have
     * waited for half of the patience without a break, those beyond {@link #MOST_WAITING} are refused at once.
     */
    boolean enter(Hash txid, Duration patience) throws InterruptedException {
        long end = nanoTime.getAsLong() + patience.toNanos();
        lock.lockInterruptibly();
        try {
            if (nanosToRoom(txid) > 0 && (isOverloaded(patience) || !awaitRoom(txid, end))) {
                return false;
            }
            open.putIfAbsent(txid, nanoTime.getAsLong());
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean isOverloaded(Duration patience) {
        long now = nanoTime.getAsLong();
        if (now - crowdedUntil > OVERLOAD_ENDS_AFTER.toNanos()) {
            crowdedSince = now;
        }
        crowdedUntil = now;
        return waiting >= MOST_WAITING && now - crowdedSince >= patience.toNanos() / 2;
    }

    private boolean awaitRoom(Hash txid, long end) throws InterruptedException {
        waiting++;
        try {
            for (long wait = nanosToRoom(txid); wait > 0; wait = nanosToRoom(txid)) {
                long left = end - nanoTime.getAsLong();
                if (left <= 0) {
                    return false;
                }
                var _ = room.awaitNanos(Math.min(left, wait));
            }
            return true;
        } finally {
            waiting--;
        }
    }

    /** The payment is final, refused or given up. Returns for how long it was open, if it was. */
    Optional<Duration> leave(Hash txid) {
        lock.lock();
        try {
            Long since = open.remove(txid);
            if (since == null) {
                return Optional.empty();
            }
            room.signal();
            return Optional.of(Duration.ofNanos(nanoTime.getAsLong() - since));
        } finally {
            lock.unlock();
        }
    }

    /** Until the oldest gives up its room, if nothing else happens; 0 where there is some. */
    private long nanosToRoom(Hash txid) {
        if (open.size() < MOST || open.containsKey(txid)) {
            return 0;
        }
        Map.Entry<Hash, Long> oldest = open.entrySet().iterator().next();
        long left = oldest.getValue() + KEPT_FOR.toNanos() - nanoTime.getAsLong();
        if (left <= 0) {
            open.remove(oldest.getKey());
        }
        return Math.max(0, left);
    }
}
