package io.timecoin.node.finality.gate;

/** Why a key may not approve payments now. Root causes come first, and pauses of a moment last. */
public enum ApprovalObstacle {
    /** It has no seat in the current voter set. */
    NOT_A_VOTER,
    /** It has stopped signing permanently. */
    HALTED,
    /** Its recovery statement promises that it locks nothing more, or it awaits the blocks of a recovery. */
    RECOVERY,
    /** It awaits the rewind block that its owner has asked for, or is on a branch that a rewind has dropped. */
    REWIND,

    /** It has not caught up with its peers. */
    BEHIND,
    /** A lock is absent, and the block that would refuse a rival in its place may be too. */
    STORE_INCOMPLETE,
    /** It lacks the locks of earlier voter sets. */
    HANDOVER,
    /** Final payments fill the next blocks. */
    BACKLOG,
    /** It is fetching a block. */
    SYNCING,
    /** The parent of a reported payment has arrived, and that payment has yet to get its locks. */
    UNCHECKED_REPORTS
}
