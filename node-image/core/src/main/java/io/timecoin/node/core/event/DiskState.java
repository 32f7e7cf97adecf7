package io.timecoin.node.core.event;

/** What a platform knows about a node's disk, and the store cannot tell (consensus.md, Lost disks). */
public enum DiskState {
    /** The key has never run on another disk, so it has signed nothing that this one lacks. A platform says so once. */
    FIRST,
    /** The disk may be an outdated copy. The key behaves as after a lost disk, but nothing stores that. */
    UNVERIFIED,
    /**
     * The disk holds all that the key has signed. This undoes {@link #UNVERIFIED}, and no loss that the node has seen.
     */
    CURRENT
}
