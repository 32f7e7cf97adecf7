package io.timecoin.operator.rollout.reconcile;

/** What one reconcile knows about a masternode: whether it works, and if not, whether waiting will bring it back. */
public enum NodeState {
    /** It does its job, or runs and only waits for blocks. */
    WORKING,
    /** It is restarting, hibernated, stopped by its owner or between two crashes, so it is too early to tell. */
    UNSETTLED,
    /** It is down only because its Pod or host is gone, or has just returned. */
    AWAY,
    /** It crashes, hangs, has halted or never syncs, or its Pod cannot be scheduled or started. */
    BROKEN,
    /** The operator cannot reach it, and nothing shows that it is down. */
    UNOBSERVED
}
