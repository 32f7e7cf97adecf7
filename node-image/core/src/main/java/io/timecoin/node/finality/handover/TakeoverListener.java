package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.mempool.PendingTransaction;

/** Receives the lock handover's decision about each payment of an earlier voter set, so that the mempool can follow. */
public interface TakeoverListener {
    /** An earlier set approved the transaction, or may have, and the current set must approve it again. */
    void locked(Transaction transaction);

    /** No spend of the output can be approved until a certificate decides between them. */
    void contested(OutPoint outpoint);

    /** An old payment of this node gets another chance to become final. */
    void resent(Transaction transaction);

    /** A payment has had its chance to become final, and makes room for others. */
    void displaced(PendingTransaction pending);
}
