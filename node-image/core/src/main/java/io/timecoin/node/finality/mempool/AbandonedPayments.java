package io.timecoin.node.finality.mempool;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.step.BoundedMap;
import java.util.Collections;
import java.util.Set;

/**
 * Remembers the payments that this node has dropped or refused without a quorum. Otherwise nodes would hand one that can never become
 * final back and forth for ever. A node does not fetch these, and does not rebroadcast one that a peer sends again.
 */
public final class AbandonedPayments {
    /** A full mempool, about 5 MB of heap. Forgetting one costs another stay in the mempool. */
    private final Set<Hash> txids =
            Collections.newSetFromMap(new BoundedMap<>(Capacity.DEFAULT.mempoolTransactions()));

    public void add(Hash txid) {
        txids.add(txid);
    }

    public boolean contains(Hash txid) {
        return txids.contains(txid);
    }
}
