package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Observed;
import io.timecoin.operator.rollout.pass.Hibernation;
import io.timecoin.operator.rollout.pass.RolloutInput;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.status.StatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs the rollout state machine: derives the next step from the spec, the observed network and the stored status.
 *
 * <table>
 * <caption>States (the step in the status) and their transitions</caption>
 * <tr><td>none<td>the spec changes: upgrading
 * <tr><td>upgrading<td>no wave is left: final gate; a gate fails or the quorum is lost: rolling back, paused or failed
 * <tr><td>final gate<td>all gates pass: complete; a masternode lost the revision: upgrading; failure: as for upgrading
 * <tr><td>rolling back<td>no wave is left: final gate of the rollback; a gate fails: failed
 * <tr><td>final gate of the rollback<td>all gates pass: rolled back; failure: failed
 * <tr><td>failed<td>all gates pass later: complete or rolled back ({@link Recovery})
 * <tr><td>upgrading a halted chain<td>a quorum returns: the gates decide; a recovery: complete ({@link HaltedUpgrade})
 * <tr><td>any of these<td>the spec changes again: upgrading, from the running revisions
 * </table>
 *
 * <p>A rollout is suspended ({@link PausedRollout}) under {@code rollout.paused} and during {@link Hibernation}.
 * Masternodes join and leave ({@link Scaling}) only between rollouts.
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
            TimeNetwork desired, Observed observed, TimeNetworkStatus previous, Instant now) {
        RolloutPass pass = new RolloutPass(RolloutInput.of(desired, observed, previous, now));
        Transition next = begin(pass);
        while (!(next instanceof Transition.Wait)) {
            next = follow(pass, next);
        }
        Optional<ScalingStatus> scaling = Scaling.next(pass);
        pass.sleepers(Bedtime.choose(pass));
        Bedtime.end(pass);
        KnownRules.note(pass);
        TimeNetworkStatus status =
                StatusBuilder.build(pass, scaling, desired.getMetadata().getGeneration());
        if (desired.getSpec().rollout().paused() && !pass.network().masternodes().isEmpty()) {
            ChangePlan plan = Forecast.of(desired, observed, previous, now, false);
            status = status.toBuilder().pending(plan.hasChanges() ? plan.pending() : null).build();
        }
        Notices.tell(pass, status);
        return new Decision(
                pass.actions(),
                status,
                pass.events(),
                recheckAfter(pass, previous, status),
                pass.gates());
    }

    private static Transition begin(RolloutPass pass) {
        if (pass.network().masternodes().isEmpty()) {
            return new Transition.Wait();
        }
        if (pass.input().hibernation().isPresent()) {
            return PausedRollout.sleep(pass);
        }
        if (pass.input().spec().rollout().paused()) {
            return PausedRollout.hold(pass);
        }
        if (pass.active().isEmpty()) {
            if (!pass.isRolloutDue()) {
                return Recovery.of(pass).orElseGet(() -> RolloutEnd.settle(pass));
            }
            pass.opening(MaintenanceWindow.opening(pass, pass.input().desired().id()));
            return pass.opening().isPresent() ? PausedRollout.hold(pass) : RolloutStart.begin(pass);
        }
        PausedRollout.release(pass);
        CanaryHold.forgetStalePromotion(pass);
        pass.change(next -> next.missedSlots(missedSlots(pass)));
        boolean isWanted = pass.current().revision().equals(pass.input().desired().id());
        return isWanted ? new Transition.Look() : RolloutStart.supersede(pass);
    }

    private static Transition follow(RolloutPass pass, Transition transition) {
        return switch (transition) {
            case Transition.Wait wait -> wait;
            case Transition.Look() -> look(pass);
            case Transition.NextWave() -> Waves.next(pass);
            case Transition.ToFinalGate(boolean keepSamples) -> FinalGate.enter(pass, keepSamples);
            case Transition.Succeed() ->
                    pass.isRollback() ? RolloutEnd.rolledBack(pass) : RolloutEnd.complete(pass);
            case Transition.Fail fail -> Failure.of(pass, fail);
        };
    }

    private static Transition look(RolloutPass pass) {
        return switch (pass.current().step()) {
            case UPGRADING, ROLLING_BACK ->
                    pass.current().strategy() == null
                            ? RolloutStart.decideStrategy(pass)
                            : HaltedUpgrade.look(pass).orElseGet(() -> Waves.look(pass));
            case FINAL_GATE, FINAL_GATE_OF_ROLLBACK ->
                    HaltedUpgrade.look(pass).orElseGet(() -> FinalGate.look(pass));
            case PAUSED, COMPLETE, ROLLED_BACK, FAILED -> new Transition.Wait();
        };
    }

    private static long missedSlots(RolloutPass pass) {
        return pass.current().missedSlots() + pass.input().newlyMissedSlots();
    }

    /** Returns zero after a new wave or scaling step, so that it is acted on; otherwise see {@link NextLook}. */
    private static Duration recheckAfter(
            RolloutPass pass, TimeNetworkStatus previous, TimeNetworkStatus next) {
        List<String> named = named(next);
        boolean newIntent = !named.isEmpty() && !named.equals(named(previous));
        boolean newScaling = !Scaling.intent(next).equals(Scaling.intent(previous));
        return (newIntent || newScaling) && !pass.input().spec().rollout().paused()
                ? Duration.ZERO
                : NextLook.after(pass);
    }

    /** Returns the masternodes of the current wave; none once the rollout has ended. */
    private static List<String> named(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .map(RolloutStatus::upgrading)
                .orElse(List.of());
    }
}
