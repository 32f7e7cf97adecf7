package io.timecoin.node.app;

import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Payments of this node's clients that are not final yet. Their number is bounded: more than masternodes can approve would
 * only wait on the links, and the votes for blocks behind them. Any thread may use it.
 */
final class OpenPayments {
    /** Payments on their way at once in a small network: at 2,000 a second over four nodes, those of 250 ms. */
    static final int MOST = 128;

    /** A vote waits behind the payments of all voters, so they share this many, down to {@link #LEAST} each. */
    private static final int SHARED = 512;

    /** Room in a large network, where few nodes may have all the clients. */
    private static final int LEAST = 64;

    /** Whatever is not final by then may never be, as two payments with one coin are, and keeps no room. */
    static final Duration KEPT_FOR = Duration.ofSeconds(5);

    /**
     * Payments that may wait for room under overload. Fewer than one WebSocket has calls in work, so that the node reads on and
     * refuses the rest: unread calls would queue in the socket without any limit.
     */
    static final int MOST_WAITING = 32;

    /** Overload has ended when no payment has found the room taken for this long. */
    static final Duration OVERLOAD_ENDS_AFTER = Duration.ofMillis(500);

    /** A payment that asks for room. Exactly one of its methods is called, by any thread, and must not wait. */
    interface Applicant {
        Hash txid();

        void admitted();

        void refused();
    }

    private record Waiting(Applicant applicant, long deadline) {}

    private final LongSupplier nanoTime;

    /** When each came in, oldest first. */
    private final SequencedMap<Hash, Long> open = new LinkedHashMap<>();

    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /** The first and the last moment of the newest period in which payments found the room taken. */
    private long crowdedSince;

    private long crowdedUntil;
    private int room = MOST;

    /** @param nanoTime a clock that never goes back */
    OpenPayments(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.crowdedSince = nanoTime.getAsLong();
        this.crowdedUntil = crowdedSince;
    }

    /** Sizes the room for a network of so many voters. */
    synchronized void shareWith(int voters) {
        room = Math.clamp(SHARED / voters, LEAST, MOST);
    }

    /**
     * Admits payments in the order of these calls, and at once one that has room already. A burst may wait, but once payments
     * have waited for half of the patience without a break, those beyond {@link #MOST_WAITING} are refused at once.
     *
     * @param patience after which a payment that still waits is refused
     */
    synchronized void enter(Applicant applicant, Duration patience) {
        long now = nanoTime.getAsLong();
        advance(now);
        if (open.containsKey(applicant.txid()) || hasRoom(now)) {
            admit(applicant, now);
        } else if (isOverloaded(patience, now)) {
            applicant.refused();
        } else {
            waiting.add(new Waiting(applicant, now + patience.toNanos()));
        }
    }

    /** The payment is final, refused or given up. Returns for how long it was open, if it was. */
    synchronized Optional<Duration> leave(Hash txid) {
        Long since = open.remove(txid);
        if (since == null) {
            return Optional.empty();
        }
        advance();
        return Optional.of(Duration.ofNanos(nanoTime.getAsLong() - since));
    }

    /** Admits or refuses the waiting payments whose time has come. There is no timer: whoever has waited long enough calls it. */
    synchronized void advance() {
        advance(nanoTime.getAsLong());
    }

    private void advance(long now) {
        while (!waiting.isEmpty()) {
            if (hasRoom(now)) {
                admit(waiting.remove().applicant(), now);
            } else if (now - waiting.element().deadline() >= 0) {
                waiting.remove().applicant().refused();
            } else {
                return;
            }
        }
    }

    private boolean hasRoom(long now) {
        return open.size() < room || now - open.firstEntry().getValue() >= KEPT_FOR.toNanos();
    }

    private void admit(Applicant applicant, long now) {
        open.putIfAbsent(applicant.txid(), now);
        if (open.size() > room) {
            open.pollFirstEntry();
        }
        applicant.admitted();
    }

    private boolean isOverloaded(Duration patience, long now) {
        if (now - crowdedUntil > OVERLOAD_ENDS_AFTER.toNanos()) {
            crowdedSince = now;
        }
        crowdedUntil = now;
        return waiting.size() >= MOST_WAITING && now - crowdedSince >= patience.toNanos() / 2;
    }
}
