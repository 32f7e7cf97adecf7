package io.timecoin.operator.rollout.pass;

/** What kind of thing a rollout waits for. */
public enum WaitReason {
    /** What every rollout waits for: budget, restarts, gates. */
    IN_PROGRESS,
    /** Masternodes may not be replaced now. */
    OUTSIDE_WINDOW,
    /** The canaries run for {@code rollout.soak}. */
    SOAKING,
    /** The canaries run until the rollout is promoted. */
    AWAITING_PROMOTION,
    /** Only masternodes that were down before are still missing. */
    MASTERNODES_DOWN,
    /** The chain had halted before the rollout, and lacks voters that no rollout brings back. */
    QUORUM_LOST,
    /** What runs does not seem to be a masternode. */
    NOT_A_MASTERNODE
}
