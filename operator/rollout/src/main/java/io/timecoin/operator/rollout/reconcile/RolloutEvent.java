package io.timecoin.operator.rollout.reconcile;

/**
 * A human-readable event about a decision.
 *
 * @param message one sentence with what happened, the masternode, and the measured and expected values
 */
public record RolloutEvent(EventReason reason, String message) {}
