package io.timecoin.node.finality.api;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;

/**
 * A signed payment that another voter's lock report lists, and that this node has not locked yet. It is kept on disk,
 * and locks nothing until its inputs have been checked.
 *
 * @param reporter the voter whose disk quota it uses
 * @param awaited the txid of the parent whose output is unknown, or {@link #UNCHECKED}
 */
public record ReportedPayment(Transaction transaction, PublicKey reporter, Hash awaited) {
    /** Marks a payment that the next takeover will check. No transaction has this id. */
    public static final Hash UNCHECKED = Hash.ZERO;

    public Hash txid() {
        return transaction.txid();
    }

    /** Returns a copy that waits for this parent. */
    public ReportedPayment awaiting(Hash parent) {
        return new ReportedPayment(transaction, reporter, parent);
    }
}
