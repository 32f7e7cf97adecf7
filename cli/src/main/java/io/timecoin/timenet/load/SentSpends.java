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
    private final Map<Hash, SentSpend> underWay = new LinkedHashMap<>();

    /** Payments that a node accepted, or that are final. */
    private final Set<Hash> accepted = new HashSet<>();

    private final Set<Hash> landed = new HashSet<>();

    /** Payments whose conflicting payment is final; these must never become final. */
    private final Set<Hash> beaten = new HashSet<>();

    /** Payments reported final only by nodes other than the one that received them. */
    private final Set<Hash> toldElsewhere = new HashSet<>();

    /** The start of each pending payment's resend timer, which may be in the future. */
    private final Map<Hash, Long> heard = new HashMap<>();

    private int doubleSpent;

    /**
     * The outcomes of the accepted payments; each is counted once.
     *
     * @param outdone lost to the conflicting payment
     * @param frozen neither half of the double spend is final, so the coin is unspendable
     * @param lost not final, and not part of a double spend
     */
    record Account(int accepted, int landed, int outdone, int frozen, int lost) {}

    synchronized void start(SentSpend sent) {
        underWay.put(sent.txid(), sent);
    }

    /** Restarts a payment's resend timer at the given time. */
    synchronized void waitFrom(Hash txid, long nanos) {
        if (underWay.containsKey(txid)) {
            heard.put(txid, nanos);
        }
    }

    /** Records that a node accepted a payment. */
    synchronized void accept(Hash txid) {
        accepted.add(txid);
    }

    /** Records a finality notification. Returns empty if the payment is not pending or awaits another node's. */
    synchronized Optional<SentSpend> land(Hash txid, int node) {
        if (beaten.contains(txid)) {
            doubleSpent++;
        }
        SentSpend sent = underWay.get(txid);
        if (sent == null) {
            return Optional.empty();
        }
        if (sent.node() != node && !sent.isResent()) {
            toldElsewhere.add(txid);
            return Optional.empty();
        }
        underWay.remove(txid);
        toldElsewhere.remove(txid);
        landed.add(txid);
        accepted.add(txid);
        sent.rival().ifPresent(this::settleRival);
        return Optional.of(sent);
    }

    private void settleRival(Hash rival) {
        underWay.remove(rival);
        beaten.add(rival);
    }

    /** Whether another node reported it final; its own node's notification may have been lost in a disconnect. */
    synchronized boolean isToldElsewhere(Hash txid) {
        return toldElsewhere.contains(txid);
    }

    /** Stops tracking a permanently rejected payment, unless another node has accepted it. */
    synchronized void giveUp(Hash txid) {
        if (!accepted.contains(txid)) {
            underWay.remove(txid);
        }
    }

    /** Returns the pending payments whose timers started before the given time, and marks them as resent. */
    synchronized List<SentSpend> overdue(long beforeNanos, long nowNanos) {
        heard.keySet().retainAll(underWay.keySet());
        List<SentSpend> overdue =
                underWay.values().stream()
                        .filter(sent ->
                                heard.getOrDefault(sent.txid(), sent.triedNanos()) - beforeNanos
                                        < 0)
                        .map(sent -> sent.triedAgain(nowNanos))
                        .toList();
        overdue.forEach(sent -> underWay.put(sent.txid(), sent));
        return overdue;
    }

    /**
     * Returns the payments that are not final but may still become final.
     *
     * @param frozenBefore double spends sent before this time count as frozen
     */
    synchronized List<SentSpend> missing(long frozenBefore) {
        return underWay.values().stream()
                .filter(sent -> sent.rival().isEmpty() || sent.sentNanos() - frozenBefore > 0)
                .toList();
    }

    synchronized Account account() {
        int outdone = 0;
        int frozen = 0;
        for (Hash txid : accepted) {
            if (beaten.contains(txid) && !landed.contains(txid)) {
                outdone++;
            } else if (isRival(underWay.get(txid))) {
                frozen++;
            }
        }
        int lost = accepted.size() - landed.size() - outdone - frozen;
        return new Account(accepted.size(), landed.size(), outdone, frozen, lost);
    }

    private static boolean isRival(@Nullable SentSpend sent) {
        return sent != null && sent.rival().isPresent();
    }

    /** Returns the IDs of all final payments. */
    synchronized Set<Hash> landed() {
        return Set.copyOf(landed);
    }

    synchronized int doubleSpent() {
        return doubleSpent;
    }
}
