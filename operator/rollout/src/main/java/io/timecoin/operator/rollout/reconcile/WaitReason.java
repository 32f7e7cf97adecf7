package io.timecoin.operator.rollout.reconcile;

/** Classifies what a rollout waits for. */
public enum WaitReason {
    /** The normal case: the disruption budget, restarts or gates. */
    IN_PROGRESS,
    /** The next block is all that the gates or the next wave lack. */
    AWAITING_BLOCK,
    /** {@code rollout.paused} is set. */
    PAUSED,
    /** The maintenance window is closed. */
    OUTSIDE_WINDOW,
    /** The canaries run for {@code rollout.soak}. */
    SOAKING,
    /** The canaries run until the rollout is promoted. */
    AWAITING_PROMOTION,

    /** The user's check has given no verdict, and is repeated. */
    CHECK_INCONCLUSIVE,
    /** Only masternodes that were down before are still missing. */
    MASTERNODES_DOWN,
    /** An excused voter has stayed down on the change for {@code progressDeadline}, and blocks the waves. */
    PROGRESS_DEADLINE_EXCEEDED,
    /** The chain had halted before the rollout, and lacks voters that no rollout brings back. */
    QUORUM_LOST,
    /** The next Pod needs a ConfigMap, Secret or claim that does not exist. */
    OBJECT_MISSING,
    /** The running masternodes have the last copies of the chain. */
    VOLUME_LOST,
    /** A container does not appear to run a masternode. */
    NOT_A_MASTERNODE
}
