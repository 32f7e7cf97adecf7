package io.timecoin.node.chain;

/** Where a block lies in its chain's {@link Schedule}. */
public enum BlockKind {
    /** It has the timestamp of a slot, and pays that slot's reward and all fees since the last one. */
    SCHEDULED,
    /** It lies between two slots and pays nobody. Its header carries the fees on to the next scheduled block. */
    EXTRA;

    /** Returns the kind that a block claims by its list of rewards. */
    public static BlockKind of(Block block) {
        return block.isExtra() ? EXTRA : SCHEDULED;
    }
}
