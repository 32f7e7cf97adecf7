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

/** Every spend from its first submission until it is final. Safe for use by several threads. */
final class SentSpends {
    private final Map<Hash, SentSpend> underWay = new LinkedHashMap<>();

    /** Spends that a node took, or that are final. */
    private final Set<Hash> accepted = new HashSet<>();

    private final Set<Hash> landed = new HashSet<>();

    /** Spends whose rival is final: none of them may ever be. */
    private final Set<Hash> beaten = new HashSet<>();

    /** Spends that are final by the word of other nodes than the one that they were sent to. */
    private final Set<Hash> toldElsewhere = new HashSet<>();

    /** When each spend that is on its way was last heard of, or will have been; it is not overdue before. */
    private final Map<Hash, Long> heard = new HashMap<>();

    private int doubleSpent;

    /**
     * What became of the spends that nodes took: each is counted once.
     *
     * @param outdone gave way to the rival that spends the same coin
     * @param frozen neither the spend nor its rival is final: nobody can spend that coin
     * @param lost neither final nor excused by a rival
     */
    record Account(int accepted, int landed, int outdone, int frozen, int lost) {}

    synchronized void start(SentSpend sent) {
        underWay.put(sent.txid(), sent);
    }

    /** The wait for a spend's finality counts from this moment. */
    synchronized void waitFrom(Hash txid, long nanos) {
        if (underWay.containsKey(txid)) {
            heard.put(txid, nanos);
        }
    }

    /** A node took a spend. */
    synchronized void accept(Hash txid) {
        accepted.add(txid);
    }

    /** A spend is final, as a node told; nothing if that was known, or another node is to tell it. */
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

    /**
     * Whether another node told that it is final: its own may have been away in that moment, and tells it never again.
     */
    synchronized boolean isToldElsewhere(Hash txid) {
        return toldElsewhere.contains(txid);
    }

    /** A node refused a spend for good: it will never be, unless another node has taken it. */
    synchronized void giveUp(Hash txid) {
        if (!accepted.contains(txid)) {
            underWay.remove(txid);
        }
    }

    /** Spends that were sent before a moment and are not final, which are to be sent again; noted as tried now. */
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
     * Spends that are not final and may still become so.
     *
     * @param frozenBefore of two rivals that were sent before this moment none will be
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

    /** The ids of all that are final. */
    synchronized Set<Hash> landed() {
        return Set.copyOf(landed);
    }

    synchronized int doubleSpent() {
        return doubleSpent;
    }
}
