package io.timecoin.node.finality.api;

/**
 * The size of the mempool.
 *
 * @param bytes total serialized size
 */
public record MempoolSize(int transactions, long bytes) {}
