package io.timecoin.operator.rollout.network;

/** Classifies whether a chain produces blocks. */
public enum ChainLiveness {
    /** The chain produces blocks, or there is no evidence to the contrary. */
    LIVE,
    /** The quorum was just lost, and may return shortly. */
    DOUBTFUL,
    /** The chain has halted, so there is no block production to protect. */
    HALTED
}
