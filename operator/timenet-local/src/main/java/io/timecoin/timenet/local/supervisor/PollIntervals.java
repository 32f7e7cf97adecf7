package io.timecoin.timenet.local.supervisor;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * How often the supervisor polls a network. The intervals grow with the work, so that a large network does not spend
 * its CPU on being watched.
 *
 * @param nodes masternodes on this machine
 */
record PollIntervals(int nodes) {
    /** Networks up to this size use the minimum intervals. */
    private static final double SMALL = 20;

    /** A pause this many times as long as a reconcile leaves the nodes undisturbed for three quarters of the time. */
    private static final int PAUSE_PER_RECONCILE = 3;

    /** With this poll timeout, a reconcile of 100 silent nodes and the pause after it still take less than a minute. */
    private static final int MAX_TIMEOUT_FACTOR = 3;

    /**
     * How long a node has to answer a poll. Its share of the cores shrinks as the network grows, and one poll that
     * times out restarts the measurement of the gates.
     */
    Duration pollTimeout() {
        return times(NodeClient.TIMEOUT, Math.min(Math.ceil(nodes / SMALL), MAX_TIMEOUT_FACTOR));
    }

    /** The time between two reconciles. It grows with the square, since each node's status lists every other node. */
    Duration reconcile(Duration ofSmallNetwork) {
        return times(ofSmallNetwork, Math.pow(nodes / SMALL, 2));
    }

    /**
     * The time between two reconciles while a wave waits for them. It follows their cost, so it is short when the cores
     * are free.
     *
     * @param lastTook how long the last reconcile took
     */
    Duration reconcileInWave(Duration ofSmallNetwork, Duration lastTook) {
        Duration byCost = Collections.max(List.of(lastTook.multipliedBy(PAUSE_PER_RECONCILE), ofSmallNetwork));
        return Collections.min(List.of(byCost, reconcile(ofSmallNetwork)));
    }

    /**
     * Whether {@link #reconcileInWave} applies. A first start needs all the CPU, and a pause, a hold or a blocked wave
     * can last for days.
     */
    static boolean isInWave(RolloutStatus rollout, Duration progressDeadline, Instant now) {
        Instant started = rollout.waveStartedAt();
        return (rollout.step() == RolloutStep.UPGRADING || rollout.step() == RolloutStep.ROLLING_BACK)
                && !rollout.upgrading().isEmpty()
                && rollout.from() != null
                && rollout.pausedAt() == null
                && Promotions.hold(rollout).isEmpty()
                && started != null
                && now.isBefore(started.plus(progressDeadline));
    }

    /** The time between two process checks, which delays each wave's restarts. */
    Duration processCheck() {
        return times(Duration.ofMillis(250), 2 * nodes / SMALL);
    }

    private static Duration times(Duration base, double factor) {
        return factor > 1 ? Duration.ofMillis(Math.round((double) base.toMillis() * factor)) : base;
    }
}
