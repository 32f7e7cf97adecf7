package io.timecoin.timenet.load;

import io.timecoin.node.crypto.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks each payment of a load test from submission to finality. Thread-safe. */
final class SentSpends {
    private final Map<Hash, SentSpend> pending = new LinkedHashMap<>();

    /** Payments that a node accepted, or that are final. */
    private final Set<Hash> accepted = new HashSet<>();

    private final Set<Hash> finalized = new HashSet<>();

    /** Payments whose conflicting payment is final; these must never become final. */
    private final Set<Hash> beaten = new HashSet<>();

    /** Payments reported final only by nodes other than the one that received them. */
    private final Set<Hash> finalElsewhere = new HashSet<>();

    /** The start of each pending payment's resend timer, which may be in the future. */
    private final Map<Hash, Long> timerStarts = new HashMap<>();

    private int doubleSpent;

    /**
     * The outcomes of the accepted payments; each is counted once.
     *
     * @param outdone lost to the conflicting payment
     * @param frozen neither half of the double spend is final, so the coin is unspendable
     * @param lost not final, and not part of a double spend
     */
    record Totals(int accepted, int finalized, int outdone, int frozen, int lost) {}

    synchronized void start(SentSpend sent) {
        pending.put(sent.txid(), sent);
    }

    /** Restarts a payment's resend timer at the given time. */
    synchronized void restartTimer(Hash txid, long nanos) {
        if (pending.containsKey(txid)) {
            timerStarts.put(txid, nanos);
        }
    }

    /** Records that a node accepted a payment. */
    synchronized void accept(Hash txid) {
        accepted.add(txid);
    }

    /** Records a finality notification. Returns empty if the payment is not pending or awaits another node's. */
    synchronized Optional<SentSpend> markFinal(Hash txid, int node) {
        if (beaten.contains(txid)) {
            doubleSpent++;
        }
        SentSpend sent = pending.get(txid);
        if (sent == null) {
            return Optional.empty();
        }
        if (sent.node() != node && !sent.isResent()) {
            finalElsewhere.add(txid);
            return Optional.empty();
        }
        pending.remove(txid);
        finalElsewhere.remove(txid);
        finalized.add(txid);
        accepted.add(txid);
        sent.conflict().ifPresent(this::rejectConflict);
        return Optional.of(sent);
    }

    private void rejectConflict(Hash rival) {
        pending.remove(rival);
        beaten.add(rival);
    }

    /** Whether another node reported it final; its own node's notification may have been lost in a disconnect. */
    synchronized boolean isFinalElsewhere(Hash txid) {
        return finalElsewhere.contains(txid);
    }

    /** Stops tracking a permanently rejected payment, unless another node has accepted it. */
    synchronized void discard(Hash txid) {
        if (!accepted.contains(txid)) {
            pending.remove(txid);
        }
    }

    /** Returns the pending payments whose timers started before the given time, and marks them as resent. */
    synchronized List<SentSpend> overdue(long beforeNanos, long nowNanos) {
        timerStarts.keySet().retainAll(pending.keySet());
        List<SentSpend> overdue =
                pending.values().stream()
                        .filter(sent ->
                                timerStarts.getOrDefault(sent.txid(), sent.triedNanos())
                                                - beforeNanos
                                        < 0)
                        .map(sent -> sent.resentAt(nowNanos))
                        .toList();
        overdue.forEach(sent -> pending.put(sent.txid(), sent));
        return overdue;
    }

    /**
     * Returns the payments that are not final but may still become final.
     *
     * @param frozenBefore double spends sent before this time count as frozen
     */
    synchronized List<SentSpend> missing(long frozenBefore) {
        return pending.values().stream()
                .filter(sent -> sent.conflict().isEmpty() || sent.sentNanos() - frozenBefore > 0)
                .toList();
    }

    synchronized Totals totals() {
        int outdone = 0;
        int frozen = 0;
        for (Hash txid : accepted) {
            if (beaten.contains(txid) && !finalized.contains(txid)) {
                outdone++;
            } else if (hasConflict(pending.get(txid))) {
                frozen++;
            }
        }
        int lost = accepted.size() - finalized.size() - outdone - frozen;
        return new Totals(accepted.size(), finalized.size(), outdone, frozen, lost);
    }

    private static boolean hasConflict(@Nullable SentSpend sent) {
        return sent != null && sent.conflict().isPresent();
    }

    /** Returns the IDs of all final payments. */
    synchronized Set<Hash> finalized() {
        return Set.copyOf(finalized);
    }

    synchronized int doubleSpent() {
        return doubleSpent;
    }
}
