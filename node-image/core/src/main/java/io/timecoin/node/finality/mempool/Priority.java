package io.timecoin.node.finality.mempool;

/** A payment's priority in the mempool, lowest first. A full mempool evicts the lowest. */
public enum Priority {
    /** An input is unknown or not final yet, so it may never pay anything. */
    WAITING,
    /** It is valid, but does not pay for its size. */
    CHEAP,
    /** It is valid, and pays for its size. */
    ORDINARY,
    /** A quorum has approved it, so it is never evicted. */
    FINAL
}
