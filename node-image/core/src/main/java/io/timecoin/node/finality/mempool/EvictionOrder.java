package io.timecoin.node.finality.mempool;

import io.timecoin.node.finality.api.MempoolSize;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;

/** Orders the payments that a full mempool may evict: lowest priority first, and within one the oldest. */
final class EvictionOrder {
    /** The payments of one priority. */
    private static final class Tier {
        final SequencedSet<PendingTransaction> payments = new LinkedHashSet<>();
        long bytes;
    }

    private final NavigableMap<Priority, Tier> tiers = new TreeMap<>();

    /**
     * Adds a payment, or moves it after a change of its priority. One that a quorum has claimed counts as ordinary
     * whatever its fee, because other voters may owe it.
     */
    void update(PendingTransaction pending) {
        remove(pending);
        if (pending.priority() != Priority.FINAL && !pending.isOwed()) {
            Tier tier = tier(pending.claimQuorum().isPresent() ? Priority.ORDINARY : pending.priority());
            tier.payments.add(pending);
            tier.bytes += pending.bytes();
        }
    }

    void remove(PendingTransaction pending) {
        for (Tier tier : tiers.values()) {
            if (tier.payments.remove(pending)) {
                tier.bytes -= pending.bytes();
            }
        }
    }

    /** Returns the total of the payments with at most this priority. */
    MempoolSize sizeUpTo(Priority priority) {
        int transactions = 0;
        long bytes = 0;
        for (Tier tier : tiers.headMap(priority, true).values()) {
            transactions += tier.payments.size();
            bytes += tier.bytes;
        }
        return new MempoolSize(transactions, bytes);
    }

    /** Returns the payments of one priority, in the order in which they got it. */
    SequencedSet<PendingTransaction> of(Priority priority) {
        return tier(priority).payments;
    }

    private Tier tier(Priority priority) {
        return tiers.computeIfAbsent(priority, _ -> new Tier());
    }

    Optional<PendingTransaction> first() {
        return tiers.values().stream()
                .filter(tier -> !tier.payments.isEmpty())
                .findFirst()
                .map(tier -> tier.payments.getFirst());
    }
}
