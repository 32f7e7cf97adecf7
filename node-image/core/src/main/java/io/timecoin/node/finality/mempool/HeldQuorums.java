package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.BlockRules;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Bounds the quorums of claims that the mempool keeps of payments that this node has not approved. With 100 voters, one
 * takes a hundred times the size of its payment. The oldest is forgotten, as if its claims had been lost on the way.
 */
final class HeldQuorums {
    /** Serialized size; they take about twice as much heap. */
    static final long MAX_BYTES = BlockRules.MAX_BLOCK_BYTES;

    private final SequencedMap<PendingTransaction, Long> sizes = new LinkedHashMap<>();
    private long bytes;

    void add(PendingTransaction pending) {
        remove(pending);
        sizes.put(pending, pending.claimBytes());
        bytes += pending.claimBytes();
    }

    void remove(PendingTransaction pending) {
        Long size = sizes.remove(pending);
        if (size != null) {
            bytes -= size;
        }
    }

    /** Returns the payment whose claims must go next, while there are too many. */
    Optional<PendingTransaction> excess() {
        return bytes > MAX_BYTES ? Optional.of(sizes.firstEntry().getKey()) : Optional.empty();
    }

    void clear() {
        sizes.clear();
        bytes = 0;
    }
}
