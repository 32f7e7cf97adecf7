package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.reconcile.Hibernation;
import io.timecoin.operator.rollout.reconcile.KnownRules;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.status.StatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs the rollout state machine: derives the next step from the spec, the observed network and the stored status.
 *
 * <p>{@link RolloutPhase} names the states. {@link RolloutStart} runs the phases before the waves, {@link Waves} the waves and the hold, and
 * {@link FinalGate} the last check. {@link RolloutFailureHandler} and {@link AbortHandler} begin a rollback, and {@link RolloutEnd} ends either.
 * A halted chain overrides the gates ({@link HaltedUpgrade}), and a failed rollout may still pass them ({@link LateCompletion}).
 *
 * <p>A rollout is suspended ({@link PausedRollout}) under {@code rollout.paused} and during {@link Hibernation}.
 * Masternodes join and leave ({@link Scaling}) between rollouts, or ahead of the waves if a voter is dropped ({@link RemovalPrecedence}).
 *
 * <p>Guarantees: a masternode is assigned a revision only if the stored status lists it in the wave; while the chain is
 * live, no voter that the quorum needs is restarted; after a crash between any two steps, another process continues
 * from the stored status. The platform must store the status, with an optimistic lock, before it acts ({@link
 * Decision}).
 */
public final class Rollout {

    private Rollout() {}

    /**
     * Decides one step. The platform calls it again after each step.
     *
     * @param desired the desired network; its status is ignored
     * @param observed all masternodes of the network, including those that do not exist yet (no revision or instance)
     * @param previous the stored status; an empty one for a new network
     * @param now the platform's current time
     */
    public static Decision decide(
            TimeNetwork desired, Observation observed, TimeNetworkStatus previous, Instant now) {
        ReconcileContext context =
                new ReconcileContext(ReconcileInput.of(desired, observed, previous, now));
        Transition next = begin(context);
        while (!(next instanceof Transition.Wait)) {
            next = execute(context, next);
        }
        Optional<ScalingStatus> scaling = Scaling.next(context);
        context.hibernatedNodes(HibernationPlanner.plan(context));
        HibernationPlanner.stopAllIfHibernating(context);
        KnownRules.recordInHistory(context);
        TimeNetworkStatus status =
                StatusBuilder.build(context, scaling, desired.getMetadata().getGeneration());
        if (desired.getSpec().rollout().paused() && !context.network().masternodes().isEmpty()) {
            ChangePlan plan = Forecast.of(desired, observed, previous, now, false);
            status = status.toBuilder().pending(plan.hasChanges() ? plan.pending() : null).build();
        }
        StatusEvents.emit(context, status);
        return new Decision(
                context.actions(),
                status,
                context.events(),
                recheckAfter(context, previous, status),
                context.gates());
    }

    private static Transition begin(ReconcileContext context) {
        if (context.network().masternodes().isEmpty()) {
            return new Transition.Wait();
        }
        if (context.input().hibernation().isPresent()) {
            return PausedRollout.holdForHibernation(context);
        }
        if (context.active().isPresent()) {
            context.change(next -> next.missedSlots(missedSlots(context)));
        }
        RestartRequests.adopt(context);
        AbortHandler.handle(context);
        if (context.isPaused()) {
            return PausedRollout.hold(context);
        }
        if (context.active().isEmpty()) {
            RestartRequests.retryAfterFailure(context);
            if (!context.isRolloutDue()) {
                return LateCompletion.of(context).orElseGet(() -> RolloutEnd.settle(context));
            }
            context.windowOpening(
                    MaintenanceWindow.opening(context, context.input().desired().id()));
            return context.windowOpening().isPresent()
                    ? PausedRollout.hold(context)
                    : RolloutStart.begin(context);
        }
        PausedRollout.resume(context);
        CanaryHold.checkAnnotation(context);
        return isSuperseded(context)
                ? RolloutStart.supersede(context, "the spec changed")
                : RestartRequests.duringRollout(context);
    }

    /** An abort is carried through if the spec asks for its result, or for a change that is paused. */
    private static boolean isSuperseded(ReconcileContext context) {
        String desired = context.input().desired().id();
        boolean finishesAbort =
                context.isAborting()
                        && (context.target().id().equals(desired)
                                || context.input().spec().rollout().paused());
        return !finishesAbort && !context.current().revision().equals(desired);
    }

    private static Transition execute(ReconcileContext context, Transition transition) {
        return switch (transition) {
            case Transition.Wait wait -> wait;
            case Transition.Evaluate() -> evaluate(context);
            case Transition.NextWave() -> Waves.next(context);
            case Transition.ToFinalGate(boolean keepSamples) ->
                    FinalGate.enter(context, keepSamples);
            case Transition.Succeed() ->
                    context.isRollback()
                            ? RolloutEnd.rolledBack(context)
                            : RolloutEnd.complete(context);
            case Transition.Fail fail -> RolloutFailureHandler.handle(context, fail);
        };
    }

    private static Transition evaluate(ReconcileContext context) {
        LostMasternodes.update(context);
        return switch (context.phase()) {
            case RolloutPhase.BeforeWaves _ -> RolloutStart.decideStrategy(context);
            case RolloutPhase.Wave _, RolloutPhase.Hold _ ->
                    HaltedUpgrade.evaluate(context).orElseGet(() -> Waves.evaluate(context));
            case RolloutPhase.FinalGate _ ->
                    HaltedUpgrade.evaluate(context).orElseGet(() -> FinalGate.evaluate(context));
            case RolloutPhase.RollbackWave _ -> Waves.evaluate(context);
            case RolloutPhase.RollbackFinalGate _ -> FinalGate.evaluate(context);
            case RolloutPhase.Ended _ -> new Transition.Wait();
        };
    }

    private static long missedSlots(ReconcileContext context) {
        return context.current().missedSlots() + context.input().newlyMissedSlots();
    }

    /** Returns zero after a new preflight, wave or scaling step, so that it is acted on; otherwise see {@link RequeuePolicy}. */
    private static Duration recheckAfter(
            ReconcileContext context, TimeNetworkStatus previous, TimeNetworkStatus next) {
        List<String> named = currentWave(next);
        boolean newPreflight =
                Preflight.running(next).isPresent()
                        && !Preflight.running(next).equals(Preflight.running(previous));
        boolean newIntent =
                newPreflight || (!named.isEmpty() && !named.equals(currentWave(previous)));
        boolean newScaling = !Scaling.intent(next).equals(Scaling.intent(previous));
        return (newIntent || newScaling) && !context.isPaused()
                ? Duration.ZERO
                : RequeuePolicy.delay(context);
    }

    /** Returns the masternodes of the current wave; none once the rollout has ended. */
    private static List<String> currentWave(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .map(RolloutStatus::upgrading)
                .orElse(List.of());
    }
}
