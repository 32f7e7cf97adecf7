package io.timecoin.node.finality.api;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.time.Instant;

/**
 * The status of a mempool transaction.
 *
 * @param bytes serialized size
 * @param fee in units of 10^-8 TIME; 0 while an input is unavailable
 * @param votes number of approvals known to this node
 * @param masternodes number of voters
 * @param isFinal whether a quorum has approved it
 */
public record PendingView(
        Hash txid,
        Transaction transaction,
        long bytes,
        long fee,
        Instant arrivedAt,
        int votes,
        int masternodes,
        boolean isFinal) {}
