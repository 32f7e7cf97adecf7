package io.timecoin.node.finality.mempool;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Bounds the claims and approvals that the mempool keeps of payments without a quorum. A payer who splits 100 voters
 * gets each small payment 66 of them, which take a hundred times its size. The payment that has had its votes the
 * longest loses them, as if they had been lost on the way, and their voters resend them.
 */
final class HeldVotes {
    /** About 22 MB of heap with the longest Merkle paths, and the votes of 750 payments in flight among 100 voters. */
    static final int MAX_VOTES = 50_000;

    private final SequencedMap<PendingTransaction, Integer> counts = new LinkedHashMap<>();
    private int total;

    /** Call it after the votes of a payment have changed. */
    void update(PendingTransaction pending) {
        int count = pending.heldVotes();
        Integer before = count == 0 ? counts.remove(pending) : counts.put(pending, count);
        total += count - (before == null ? 0 : before);
        while (total > MAX_VOTES) {
            Map.Entry<PendingTransaction, Integer> oldest = counts.firstEntry();
            remove(oldest.getKey());
            oldest.getKey().forgetVotes();
        }
    }

    void remove(PendingTransaction pending) {
        Integer count = counts.remove(pending);
        total -= count == null ? 0 : count;
    }

    void clear() {
        counts.clear();
        total = 0;
    }
}
