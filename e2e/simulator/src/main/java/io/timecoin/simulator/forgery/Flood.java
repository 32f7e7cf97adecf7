package io.timecoin.simulator.forgery;

/** The ways in which a peer tries to exhaust a node's heap or CPU. {@link Floods} builds their messages. */
public enum Flood {
    /** Full batches that differ in one txid, so that each keeps its whole tree alive. */
    SPARSE_APPROVALS,

    /** The same with claims. */
    SPARSE_CLAIMS,
    /** Quorums of claims that repeat one voter. */
    PADDED_CLAIMS,
    /** Full batches for the next voter set, which cannot be verified yet. */
    NEXT_SET_APPROVALS,

    /** Signed prevotes for ever new blocks in later rounds. */
    DISTANT_VOTES,

    /** Signed proposals for later rounds and heights, whose blocks hold as many outputs as the parser takes. */
    WIDE_PROPOSALS,

    /** Proposals and certificates for the height after the next, with every list of voters at its limit. */
    FULL_LISTS,

    /** Compact proposals with the most txids, of payments that nobody has. */
    COMPACT_PROPOSALS,

    /** Finality certificates that repeat one voter. */
    PADDED_CERTIFICATES,

    /** Payments of unknown coins, with a valid signature of another key on each input. */
    COSTLY_ORPHANS,

    /** The same, with a last signature that is invalid. */
    COSTLY_FORGERIES,

    /** Lines of empty outputs, which take twenty times their size in heap. */
    EMPTY_OUTPUTS,

    /** The longest lists of keys: subscriptions to relays, and masternodes that nobody asked for. */
    KEY_LISTS,

    /** Requests for as many blocks as fit in an answer. */
    BLOCK_REQUESTS,

    /** One answer of many payments with empty outputs: each list is within its limit, and their product is not. */
    WIDE_ANSWERS,

    /** A notice that was signed long ago. */
    STALE_NOTICES,

    /** A certificate of a distant height with the sender's signature, from a node that has pruned all blocks. */
    DISTANT_HEIGHTS,

    /** Old blocks whose certificates name a recovery, and have no signature. */
    UNSIGNED_BLOCKS
}
