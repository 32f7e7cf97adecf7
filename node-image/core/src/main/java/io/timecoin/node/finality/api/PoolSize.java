package io.timecoin.node.finality.api;

/**
 * The size of the mempool.
 *
 * @param bytes total serialized size
 */
public record PoolSize(int transactions, long bytes) {}
