package io.timecoin.node.chain;

/** A transaction, and the header of the block that holds it. */
public record ConfirmedTransaction(Transaction transaction, BlockHeader block) {}
