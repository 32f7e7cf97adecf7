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
 * The state machine of rollouts: from what is wanted, what was seen and what was stored to the next step.
 *
 * <table>
 * <caption>States (the step in status), and what leads out of them</caption>
 * <tr><td>none<td>the spec asks for something new: upgrading
 * <tr><td>upgrading<td>nobody left to go: final gate; a gate fails, or quorum is lost: rolling back, paused or failed
 * <tr><td>final gate<td>every gate holds: complete; someone lost the revision: upgrading; failed: as while upgrading
 * <tr><td>rolling back<td>everyone is back: final gate of the rollback; a gate fails: failed
 * <tr><td>final gate of the rollback<td>every gate holds: rolled back; failed: failed
 * <tr><td>failed<td>every gate holds after all: complete or rolled back ({@link Recovery})
 * <tr><td>upgrading a halted chain<td>a quorum returns: the gates decide; a recovery: complete ({@link HaltedUpgrade})
 * <tr><td>any of these<td>the spec asks for something else: upgrading, from what runs now
 * </table>
 *
 * While {@code rollout.paused} is set, or the network sleeps ({@link Hibernation}), it stands still
 * ({@link PausedRollout}). While nothing is in progress,
 * masternodes join and leave ({@link Scaling}).
 *
 * <p>It guarantees: a masternode is assigned a revision only if the stored status named it in the wave; while the
 * network is live, no live masternode is taken that the quorum cannot spare; killed between any two steps, another
 * process goes on from the stored status. It assumes that the platform stores the status before it acts, on condition
 * that nobody else stored one ({@link Decision}).
 */
public final class Rollout {

    private Rollout() {}

    /**
     * Decides the next step, and nothing more than one: call it again after each.
     *
     * @param desired the network as people want it; its status is not looked at
     * @param observed all masternodes of the network, those included that do not exist yet (without revision and
     *     instance)
     * @param previous the status as stored; an empty one for a new network
     * @param now the platform's clock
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

    /** At once after a new intent, which the next pass acts on; else as {@link NextLook} says. */
    private static Duration recheckAfter(
            RolloutPass pass, TimeNetworkStatus previous, TimeNetworkStatus next) {
        List<String> named = named(next);
        boolean newIntent = !named.isEmpty() && !named.equals(named(previous));
        boolean newScaling = !Scaling.intent(next).equals(Scaling.intent(previous));
        return (newIntent || newScaling) && !pass.input().spec().rollout().paused()
                ? Duration.ZERO
                : NextLook.after(pass);
    }

    /** Those whom a wave names; nobody once the rollout has ended. */
    private static List<String> named(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .map(RolloutStatus::upgrading)
                .orElse(List.of());
    }
}
