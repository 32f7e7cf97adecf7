package io.timecoin.node.shutdown;

/** The reason why a requested shutdown proceeds now. */
public enum ShutdownReason {
    /** The other voters can continue without the node. */
    SPARED,
    /** No block depends on the node: it is not a voter, does not take part, or cannot preserve a quorum by waiting. */
    NOT_NEEDED,
    /** The grace period has expired. */
    OUT_OF_TIME,
    /** An immediate shutdown was requested, regardless of its effect on the chain. */
    NOW
}
