package io.timecoin.operator.rollout.reconcile;

/** An idempotent operation that the platform must perform on a masternode. */
public sealed interface Action {

    /** Returns the name of the affected masternode. */
    String masternode();

    /**
     * Assigns the revision and restarts the masternode with the same volume and key, or starts it if it is stopped or
     * does not exist yet. The old instance exits before the new one starts.
     *
     * @param atOnce whether the old instance is stopped within seconds; otherwise it may delay its shutdown until the
     *     quorum can tolerate losing it
     * @param wasDeleted whether somebody has deleted the masternode, so that this also does the work of {@link
     *     Recreate}
     */
    record Assign(String masternode, String revision, boolean atOnce, boolean wasDeleted) implements Action {}

    /**
     * Creates a masternode that somebody has deleted again, on the revision that it ran. It restarts no instance that
     * is left, starts none that is hibernated, and changes nothing if the masternode exists after all.
     */
    record Recreate(String masternode, String revision) implements Action {}

    /**
     * Deletes this instance, without force and only if it is still the current one. It is not ready, runs an old
     * revision and blocks its own replacement, or it runs another build than it is pinned to.
     */
    record DeleteStuck(String masternode, String instance) implements Action {}

    /** Stops a hibernating masternode within seconds, because the chain does not need it. */
    record Terminate(String masternode) implements Action {}

    /** Sends {@code POST /finalize} after a completed rollout; a node without that endpoint is unaffected. */
    record FinalizeUpgrade(String masternode) implements Action {}

    /**
     * Asks the voter for an extra block at this height, with {@code POST /open-slot}. It is repeated until the block
     * exists, and a node that refuses is unaffected.
     */
    record RequestBlock(String masternode, long height) implements Action {}

    /**
     * Locks the masternode's collateral and registers its key. It is repeated until the registration takes effect, and
     * each repetition resends the same transaction.
     */
    record Register(String masternode) implements Action {}

    /** Deregisters the masternode, and is repeated until that takes effect. The owner keeps the collateral. */
    record Deregister(String masternode) implements Action {}

    /** Stops the masternode permanently. Its key is kept, because it owns rewards and collateral. */
    record Remove(String masternode) implements Action {}
}
