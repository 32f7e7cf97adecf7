package io.timecoin.node.finality.mempool;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.step.BoundedMap;
import java.util.Collections;
import java.util.Set;

/**
 * Remembers the payments that this node has dropped or refused, and that no quorum has approved. The node does not
 * fetch them again, and does not rebroadcast one that a peer sends again. Otherwise nodes would pass a payment that can
 * never become final back and forth forever.
 */
public final class AbandonedPayments {
    /**
     * As many txids as a full mempool has, about 5 MB of heap. A payment that is forgotten can enter the mempool once
     * more.
     */
    private final Set<Hash> txids = Collections.newSetFromMap(new BoundedMap<>(Capacity.DEFAULT.mempoolTransactions()));

    public void add(Hash txid) {
        txids.add(txid);
    }

    public boolean contains(Hash txid) {
        return txids.contains(txid);
    }

    /** Forgets all of them, because a closing block has freed their coins. */
    public void clear() {
        txids.clear();
    }
}
