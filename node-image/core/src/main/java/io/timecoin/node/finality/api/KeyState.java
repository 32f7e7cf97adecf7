package io.timecoin.node.finality.api;

/**
 * The state of the rest of the node, as far as it decides whether this node's key may approve payments. Consensus,
 * block sync and recovery supply it.
 *
 * @param isHalted it has stopped signing permanently
 * @param isRecovering it has signed a recovery statement, or lacks the blocks of an accepted recovery
 * @param isBehind it has not caught up with its peers
 * @param isSyncing it is fetching blocks or asking for heights, if only for a moment
 * @param isIntact for each earlier approval, its store holds the lock or the block that spent the coin
 * @param needsClosing it has lost its locks, and the next closing block would let it sign again
 */
public record KeyState(
        boolean isHalted,
        boolean isRecovering,
        boolean isBehind,
        boolean isSyncing,
        boolean isIntact,
        boolean needsClosing) {
    /** Returns the state of a node that runs normally and has caught up. */
    public static KeyState caughtUp(boolean isIntact) {
        return new KeyState(false, false, false, false, isIntact, false);
    }
}
