package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.Promotion;
import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.ChainLiveness;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.plan.Canaries;
import io.timecoin.operator.rollout.plan.RolloutScope;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.reconcile.WaitReason;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.operator.rollout.text.RolloutText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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

    /** Whether the canaries are upgraded, and the hold has yet to begin. */
    static boolean isDue(ReconcileContext context) {
        if (context.current().hold() != null || !Promotions.isAwaited(context)) {
            return false;
        }
        Canaries canaries = Canaries.of(context.network(), Scopes.current(context));
        return canaries.missing(context.limits().canary()) == 0 && !canaries.upgraded().isEmpty();
    }

    /** Names the nodes that the gates check during the hold. */
    static List<String> canaries(ReconcileContext context) {
        return Canaries.tested(context.network(), Scopes.current(context)).stream()
                .map(Masternode::name)
                .toList();
    }

    /**
     * Names the masternodes of a wave that must not get the change after all. They were down when it was planned, and
     * so beyond the limit, but have come back before their restart.
     */
    static List<String> beyondLimit(ReconcileContext context, List<Masternode> pending) {
        if (!Promotions.isAwaited(context)) {
            return List.of();
        }
        Network network = context.network();
        RolloutScope scope = Scopes.current(context);
        int changed =
                network.masternodes(one ->
                                network.isRegistered(one)
                                        && scope.runsChange(one)
                                        && (network.isLive(one)
                                                || !scope.excused().contains(one.name())))
                        .size();
        return pending.stream()
                .filter(one ->
                        network.isRegistered(one) && !network.isDown(one) && !scope.runsChange(one))
                .map(Masternode::name)
                .sorted(Comparator.comparing(scope.excused()::contains))
                .skip(Math.max(0, context.limits().canary() - changed))
                .toList();
    }

    private static Transition begin(ReconcileContext context) {
        List<String> canaries = canaries(context);
        context.change(next ->
                next.hold(withSoak(context, context.now())).upgrading(canaries).deadlineAt(null));
        context.emit(
                EventReason.ROLLOUT_HELD,
                "%s runs on %s, and waits for %s"
                        .formatted(
                                RolloutText.change(context.current()),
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
                : "timenet promote, or the annotation %s: %s"
                        .formatted(Promotions.ANNOTATION, Promotions.valueFor(rollout));
    }

    /** Time in which the rollout was paused does not count as soak. */
    static void extendSoak(ReconcileContext context, Duration paused) {
        Promotions.hold(context.current())
                .ifPresent(hold ->
                        context.change(
                                next -> next.hold(withSoak(context, hold.since().plus(paused)))));
    }

    /** Reports a value of the annotation that names another revision, once, and forgets a value that is gone. */
    static void checkAnnotation(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        String value = context.input().annotations().get(Promotions.ANNOTATION);
        if (Objects.equals(value, rollout.stalePromotion())) {
            return;
        }
        boolean isWrong = value != null && !Promotions.names(rollout, value);
        context.change(next -> next.stalePromotion(isWrong ? value : null));
        if (isWrong) {
            context.emit(
                    EventReason.PROMOTION_IGNORED,
                    "%s: %s is ignored: the revision of the rollout is %s"
                            .formatted(Promotions.ANNOTATION, value, rollout.revision()));
        }
    }
}
