package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.Promotion;
import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.ChainLiveness;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.plan.Canaries;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.reconcile.WaitReason;
import io.timecoin.operator.rollout.text.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds a rollout at its canaries, for {@code rollout.soak} and {@code rollout.promotion}. The canaries stay the
 * current wave, so the gates keep checking them, and a gate that fails for {@code progressDeadline} fails the rollout.
 */
final class CanaryHold {
    /** The gates measure from a baseline. An older one would let a canary pass on blocks that it signed long ago. */
    private static final Duration BASELINE_LIFETIME = Duration.ofMinutes(1);

    private CanaryHold() {}

    /** Called when the gates of a wave pass; empty if the rollout continues. */
    static Optional<Transition> afterGates(ReconcileContext context, GateContext gateContext) {
        if (isDue(context)) {
            return Optional.of(begin(context));
        }
        Optional<HoldStatus> held = Promotions.hold(context.current());
        if (held.isEmpty()) {
            return Optional.empty();
        }
        HoldStatus hold = withSoak(context, held.get().since());
        context.change(next -> next.hold(hold));
        if (context.input().chain().liveness() != ChainLiveness.LIVE) {
            return Optional.of(waitForChain(context));
        }
        if (reason(context).isEmpty()) {
            context.change(next ->
                    next.hold(new HoldStatus(hold.soakUntil(), hold.since(), context.now())));
            context.emit(
                    EventReason.ROLLOUT_PROMOTED,
                    context.current().image() + " continues after its canaries");
            return Optional.empty();
        }
        context.change(next -> next.deadlineAt(null));
        if (gateContext.sinceBaseline().compareTo(BASELINE_LIFETIME) > 0) {
            context.set(Sampling.restart(context.current(), gateContext));
        }
        return Optional.of(context.waitFor(describeWait(context)));
    }

    /** Why the rollout holds; empty if it does not, or continues as soon as its gates pass. */
    static Optional<WaitReason> reason(ReconcileContext context) {
        RolloutSpec spec = context.input().spec().rollout();
        return context.active()
                .filter(rollout -> !Promotions.isPromoted(rollout, context.input().annotations()))
                .flatMap(Promotions::hold)
                .flatMap(hold ->
                        context.now().isBefore(withSoak(context, hold.since()).soakUntil())
                                ? Optional.of(WaitReason.SOAKING)
                                : Optional.of(WaitReason.AWAITING_PROMOTION)
                                        .filter(_ -> spec.promotion() == Promotion.MANUAL));
    }

    /** Whether a rollout to the desired revision holds at its canaries, if it uses this strategy. */
    static boolean applies(ReconcileContext context, RolloutStrategy strategy) {
        RolloutSpec spec = context.input().spec().rollout();
        boolean isWanted =
                spec.promotion() == Promotion.MANUAL || spec.soak().duration().isPositive();
        return isWanted
                && spec.canary() > 0
                && strategy != RolloutStrategy.ALL_AT_ONCE
                && context.stable().filter(stable -> !isRevert(context, stable)).isPresent();
    }

    /** Whether the spec asks for the stable revision, or for an image that ran before it. */
    private static boolean isRevert(ReconcileContext context, Revision stable) {
        Revision desired = context.input().desired();
        List<String> images =
                context.history().reversed().stream()
                        .filter(ended -> ended.outcome() == RolloutOutcome.COMPLETE)
                        .map(RolloutRecord::image)
                        .toList();
        int first = images.indexOf(desired.image());
        return desired.id().equals(stable.id())
                || (first >= 0 && first < images.indexOf(stable.image()));
    }

    private static boolean isDue(ReconcileContext context) {
        if (context.isRollback()
                || context.current().hold() != null
                || !applies(context, context.limits().strategy())) {
            return false;
        }
        Canaries canaries = Canaries.of(context.network(), context.target().id());
        return canaries.missing(context.limits().canary()) == 0 && !canaries.upgraded().isEmpty();
    }

    private static Transition begin(ReconcileContext context) {
        String target = context.target().id();
        List<String> canaries =
                context.network().masternodes(one -> Canaries.wasRestartedFor(one, target)).stream()
                        .map(Masternode::name)
                        .toList();
        context.change(next ->
                next.hold(withSoak(context, context.now())).upgrading(canaries).deadlineAt(null));
        context.emit(
                EventReason.ROLLOUT_HELD,
                "%s runs on %s, and waits for %s"
                        .formatted(
                                context.current().image(),
                                MessageText.abbreviate(canaries),
                                describeWait(context)));
        return context.waitFor(describeWait(context));
    }

    /** The soak time may change during the hold. */
    private static HoldStatus withSoak(ReconcileContext context, Instant since) {
        return new HoldStatus(
                since.plus(context.input().spec().rollout().soak().duration()), since, null);
    }

    /** With long block intervals the gates check only heartbeats, and would pass on a halted chain. */
    private static Transition waitForChain(ReconcileContext context) {
        String problem = "blocks: the chain has halted during the hold";
        ProgressDeadline.start(context);
        return ProgressDeadline.isExpired(context)
                ? new Transition.Fail(problem)
                : context.waitFor(problem);
    }

    private static String describeWait(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        return reason(context).equals(Optional.of(WaitReason.SOAKING))
                ? "the end of rollout.soak at " + Promotions.hold(rollout).orElseThrow().soakUntil()
                : "promotion: timenet promote, or the annotation %s: %s"
                        .formatted(Promotions.ANNOTATION, Promotions.valueFor(rollout));
    }

    /** Time in which the rollout was paused does not count as soak. */
    static void extendSoak(ReconcileContext context, Duration paused) {
        Promotions.hold(context.current())
                .ifPresent(hold ->
                        context.change(
                                next -> next.hold(withSoak(context, hold.since().plus(paused)))));
    }

    /** Clears the stale promotion once the annotation from before the rollout has been removed or changed. */
    static void clearStalePromotion(ReconcileContext context) {
        String stale = context.current().stalePromotion();
        if (stale != null
                && !stale.equals(context.input().annotations().get(Promotions.ANNOTATION))) {
            context.change(next -> next.stalePromotion(null));
        }
    }
}
