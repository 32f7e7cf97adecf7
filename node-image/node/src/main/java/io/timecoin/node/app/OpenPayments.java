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
    /** Room for payments on their way, to begin with and whenever they are slow. */
    static final int LEAST = 64;

    /** Room while a crowd of payments is quick: the larger their batches, the less each costs. */
    static final int MOST = 256;

    /** Time to finality up to which the room grows. A vote waits about as long at each of a block's three steps. */
    static final Duration QUICK = Duration.ofMillis(350);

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
    private int room = LEAST;

    /** @param nanoTime a clock that never goes back */
    OpenPayments(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.crowdedSince = nanoTime.getAsLong() - OVERLOAD_ENDS_AFTER.toNanos() - 1;
        this.crowdedUntil = crowdedSince;
    }

    /**
     * Admits payments in the order of these calls, and at once one that has room already. A burst may wait, but once payments
     * have waited for half of the patience without a break, those beyond {@link #MOST_WAITING} are refused at once.
     *
     * @param patience after which a payment that still waits is refused
     */
    synchronized void enter(Applicant applicant, Duration patience) {
        long now = nanoTime.getAsLong();
        if (!isCrowded(now) && waiting.isEmpty()) {
            room = LEAST;
        }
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
        long now = nanoTime.getAsLong();
        Duration took = Duration.ofNanos(now - since);
        boolean grows = took.compareTo(QUICK) <= 0 && (isCrowded(now) || !waiting.isEmpty());
        room = Math.clamp(grows ? room + 1 : room - 1, LEAST, MOST);
        advance(now);
        return Optional.of(took);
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
        if (open.putIfAbsent(applicant.txid(), now) == null && open.size() > room) {
            open.pollFirstEntry();
        }
        applicant.admitted();
    }

    private boolean isCrowded(long now) {
        return now - crowdedUntil <= OVERLOAD_ENDS_AFTER.toNanos();
    }

    private boolean isOverloaded(Duration patience, long now) {
        if (!isCrowded(now)) {
            crowdedSince = now;
        }
        crowdedUntil = now;
        return waiting.size() >= MOST_WAITING && now - crowdedSince >= patience.toNanos() / 2;
    }
}
