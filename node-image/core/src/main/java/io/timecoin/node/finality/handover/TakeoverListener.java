package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;

/** Learns what the lock handover decides about the payments of earlier voter sets. */
public interface TakeoverListener {
    /** An earlier set approved the transaction, or may have, and the current set must approve it again. */
    void locked(Transaction transaction);

    /** No spend of the output can be approved until a certificate decides between them. */
    void contested(OutPoint outpoint);
}
