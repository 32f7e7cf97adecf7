package io.timecoin.wallet;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;

/**
 * A signed transaction, recorded in the wallet before its first submission. Its inputs stay reserved until it is final
 * or can never become final, because signing two spends of one coin may freeze it (finality.md).
 * Resubmitting it is always safe.
 *
 * @param signedAt seconds since 1970
 */
public record PendingSpend(Transaction transaction, long signedAt) {
    public Hash txid() {
        return transaction.txid();
    }
}
