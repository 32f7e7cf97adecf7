package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.spec.GatesSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Evaluates the gates repeatedly until they have passed often enough. The progress is kept in the status, so that a
 * restarted operator can continue.
 *
 * <ol>
 *   <li>The baseline is taken once the version and ready gates pass. It is taken again if one of them stops passing, a
 *       slot is missed or too many handshakes fail, so that the gates measure an undisturbed period. Blocks are still
 *       counted from the last restart or missed slot, so a failed handshake does not cost another {@code minAdvance}
 *       block intervals.
 *   <li>A good sample counts once {@code interval} has elapsed since the last counted one. A bad sample resets the
 *       count immediately.
 *   <li>Sampling passes after {@code samples} consecutive good samples, if every gate passes at the last one.
 * </ol>
 *
 * @param passes the number of consecutive good samples
 * @param sampledAt when the last one counted
 */
public record Sampling(
        int passes, Optional<Instant> sampledAt, Optional<GateBaseline> baseline, GateReport report, boolean isPassed) {

    /** Reconciles are not evenly spaced, so a slightly early sample counts too. */
    private static final int EARLY_TICK_PERCENT = 80;

    /** Takes one sample, measured from the rollout's baseline. */
    public static Sampling take(RolloutStatus rollout, GateContext context) {
        GateReport report = Gates.evaluate(context);
        GatesSpec spec = context.spec().rollout().gates();
        int passes = report.isGoodSample() ? rollout.passes() : 0;
        Optional<Instant> sampledAt = Optional.ofNullable(rollout.sampledAt());
        if (report.isGoodSample() && isDue(rollout, spec, context.now())) {
            passes = Math.min(spec.samples(), passes + 1);
            sampledAt = Optional.of(context.now());
        }
        return new Sampling(
                passes,
                sampledAt,
                baseline(rollout, context, report),
                report,
                passes >= spec.samples() && report.isPassed());
    }

    private static boolean isDue(RolloutStatus rollout, GatesSpec spec, Instant now) {
        Instant last = rollout.sampledAt();
        Duration gap = spec.interval().duration().multipliedBy(EARLY_TICK_PERCENT).dividedBy(100);
        return last == null || rollout.passes() == 0 || !now.isBefore(last.plus(gap));
    }

    private static Optional<GateBaseline> baseline(RolloutStatus rollout, GateContext context, GateReport report) {
        boolean up = report.passes(GateName.VERSION) && report.passes(GateName.READY);
        if (!up) {
            return Optional.empty();
        }
        long started = startsChain(rollout, context.spec()) ? 0 : Baselines.heightAtLastStart(context);
        return Optional.of(
                context.baseline()
                        .map(from -> renewed(context, from, started))
                        .orElseGet(() -> Baselines.capture(context, started)));
    }

    private static GateBaseline renewed(GateContext context, GateBaseline from, long heightAtLastStart) {
        if (BlocksGate.needsNewBaseline(context, from)) {
            return context.freshBaseline();
        }
        return HandshakesGate.needsNewBaseline(context, from)
                ? Baselines.capture(context, Math.max(from.height(), heightAtLastStart))
                : from;
    }

    /** Every block of a new chain counts, including those that catch up with a genesis in the past. */
    private static boolean startsChain(RolloutStatus rollout, TimeNetworkSpec spec) {
        return rollout.from() == null
                && rollout.strategy() == RolloutStrategy.ALL_AT_ONCE
                && spec.chain().join() == null
                && spec.restore() == null;
    }
}
