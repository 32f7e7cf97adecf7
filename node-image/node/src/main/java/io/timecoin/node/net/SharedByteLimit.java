package io.timecoin.node.net;

import io.timecoin.node.peers.api.ConnectionId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Enforces a memory limit shared by all connections, by making a holder give way when the total exceeds it. Confined to
 * the I/O thread.
 *
 * <p>Faulty peers can each hold a little less than an honest peer's full block, so size alone must not decide. An
 * honest peer holds its block only while it is in transit.
 */
final class SharedByteLimit {
    /** The pool gives way first, unless it holds less than one part in this many. A voter's block fits beside that. */
    private static final int POOL_PART = 6;

    /** A full block in CBOR is less than one part in this many, so a peer that holds more gives way at once. */
    private static final int BLOCK_PART = 4;

    /** A voter with less than one part in this many gives way last: its votes are waiting, and it would free little. */
    private static final int SMALL_PART = 128;

    /** An honest peer reads a backlog of small answers well within this time. */
    private static final long STALLED_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * @param sinceNanos when it began to hold bytes, or last released half of them
     */
    private record Holding(ConnectionId holder, long bytes, long sinceNanos) {}

    private final SortedMap<ConnectionId, Holding> held = new TreeMap<>();
    private final long max;
    private final long maxOfOne;
    private final Predicate<ConnectionId> isPooled;
    private final LongSupplier nanoTime;
    private final Consumer<ConnectionId> giveWay;
    private long total;

    /**
     * @param maxOfOne a connection that holds more gives way first, even before the pool
     * @param giveWay makes a connection release its bytes
     */
    SharedByteLimit(
            long max,
            long maxOfOne,
            Predicate<ConnectionId> isPooled,
            LongSupplier nanoTime,
            Consumer<ConnectionId> giveWay) {
        this.max = max;
        this.maxOfOne = maxOfOne;
        this.isPooled = isPooled;
        this.nanoTime = nanoTime;
        this.giveWay = giveWay;
    }

    /** Sets the number of bytes that a connection holds. */
    void set(ConnectionId connection, long bytes) {
        Holding before = held.remove(connection);
        total += bytes - (before == null ? 0 : before.bytes());
        if (bytes > 0) {
            long since = before == null || bytes <= before.bytes() / 2 ? nanoTime.getAsLong() : before.sinceNanos();
            held.put(connection, new Holding(connection, bytes, since));
        }
        while (total > max) {
            Holding victim = costliest();
            held.remove(victim.holder());
            total -= victim.bytes();
            giveWay.accept(victim.holder());
        }
    }

    private Holding costliest() {
        List<Holding> pooled = held.values().stream().filter(one -> isPooled.test(one.holder())).toList();
        boolean isPoolLarge = pooled.stream().mapToLong(Holding::bytes).sum() > max / POOL_PART;
        boolean isOneTooLarge = held.values().stream().anyMatch(one -> one.bytes() > maxOfOne);
        List<Holding> among = isPoolLarge && !isOneTooLarge ? pooled : List.copyOf(held.values());
        Holding largest = Collections.max(among, Comparator.comparingLong(Holding::bytes));
        if (largest.bytes() > max / BLOCK_PART) {
            return largest;
        }
        // Small holders that are not stalled would go one after the other, and free little.
        long enough = Math.min(total - max, largest.bytes());
        long now = nanoTime.getAsLong();
        return Collections.max(
                among.stream()
                        .filter(one ->
                                one.bytes() >= Math.min(max / SMALL_PART, largest.bytes())
                                        || isPooled.test(one.holder()))
                        .filter(one -> one.bytes() >= enough || now - one.sinceNanos() > STALLED_NANOS)
                        .toList(),
                Comparator.comparingDouble(one -> (double) one.bytes() * (now - one.sinceNanos())));
    }

    long total() {
        return total;
    }
}
