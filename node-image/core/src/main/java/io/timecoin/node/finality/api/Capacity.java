package io.timecoin.node.finality.api;

import io.timecoin.node.chain.BlockRules;

/**
 * How many payments a node puts into its blocks and keeps in its mempool (finality.md, Capacity and limits). These are
 * local policies, and no setting changes them; the simulator shrinks them, so that a few payments overload a node.
 *
 * @param minBlockBytes the lowest block budget, in serialized bytes of payments
 * @param maxBlockBytes the highest block budget, at most {@link BlockRules#MAX_BLOCK_BYTES}
 * @param mempoolTransactions transactions in the mempool, certified or not
 * @param mempoolBytes their serialized bytes; heap use is about three times as much
 */
public record Capacity(long minBlockBytes, long maxBlockBytes, int mempoolTransactions, long mempoolBytes) {
    /**
     * The limits of a real node. Any machine commits the lowest budget in time, which is about 900 payments. The
     * mempool holds half a minute at 1,500 payments per second.
     */
    public static final Capacity DEFAULT = new Capacity(256 * 1024, BlockRules.MAX_BLOCK_BYTES, 50_000, 24_000_000);
}
