package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.Promotion;
import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.gates.Trial;
import io.timecoin.operator.rollout.network.ChainLiveness;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.Promotions;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.pass.WaitReason;
import io.timecoin.operator.rollout.plan.Canaries;
import io.timecoin.operator.rollout.text.Words;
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
    static Optional<Transition> afterGates(RolloutPass pass, Trial trial) {
        if (isDue(pass)) {
            return Optional.of(begin(pass));
        }
        Optional<HoldStatus> held = Promotions.hold(pass.current());
        if (held.isEmpty()) {
            return Optional.empty();
        }
        HoldStatus hold = withSoak(pass, held.get().since());
        pass.change(next -> next.hold(hold));
        if (pass.input().chain().liveness() != ChainLiveness.LIVE) {
            return Optional.of(waitForChain(pass));
        }
        if (reason(pass).isEmpty()) {
            pass.change(
                    next -> next.hold(new HoldStatus(hold.soakUntil(), hold.since(), pass.now())));
            pass.tell(
                    EventReason.ROLLOUT_PROMOTED,
                    pass.current().image() + " continues after its canaries");
            return Optional.empty();
        }
        pass.change(next -> next.deadlineAt(null));
        if (trial.sinceBaseline().compareTo(BASELINE_LIFETIME) > 0) {
            pass.set(Sampling.restart(pass.current(), trial));
        }
        return Optional.of(pass.waitFor(awaited(pass)));
    }

    /** Why the rollout holds; empty if it does not, or continues as soon as its gates pass. */
    static Optional<WaitReason> reason(RolloutPass pass) {
        RolloutSpec spec = pass.input().spec().rollout();
        return pass.active()
                .filter(rollout -> !Promotions.isPromoted(rollout, pass.input().annotations()))
                .flatMap(Promotions::hold)
                .flatMap(hold ->
                        pass.now().isBefore(withSoak(pass, hold.since()).soakUntil())
                                ? Optional.of(WaitReason.SOAKING)
                                : Optional.of(WaitReason.AWAITING_PROMOTION)
                                        .filter(_ -> spec.promotion() == Promotion.MANUAL));
    }

    /** Whether a rollout to the desired revision holds at its canaries, if it uses this strategy. */
    static boolean applies(RolloutPass pass, RolloutStrategy strategy) {
        RolloutSpec spec = pass.input().spec().rollout();
        boolean isWanted =
                spec.promotion() == Promotion.MANUAL || spec.soak().duration().isPositive();
        return isWanted
                && spec.canary() > 0
                && strategy != RolloutStrategy.ALL_AT_ONCE
                && pass.stable().filter(stable -> !goesBack(pass, stable)).isPresent();
    }

    /** Whether the spec asks for the stable revision, or for an image that ran before it. */
    private static boolean goesBack(RolloutPass pass, Revision stable) {
        Revision desired = pass.input().desired();
        List<String> images =
                pass.history().reversed().stream()
                        .filter(ended -> ended.outcome() == RolloutOutcome.COMPLETE)
                        .map(RolloutRecord::image)
                        .toList();
        int first = images.indexOf(desired.image());
        return desired.id().equals(stable.id())
                || (first >= 0 && first < images.indexOf(stable.image()));
    }

    private static boolean isDue(RolloutPass pass) {
        if (pass.isRollback()
                || pass.current().hold() != null
                || !applies(pass, pass.limits().strategy())) {
            return false;
        }
        Canaries canaries = Canaries.of(pass.network(), pass.target().id());
        return canaries.missing(pass.limits().canary()) == 0 && !canaries.upgraded().isEmpty();
    }

    private static Transition begin(RolloutPass pass) {
        String target = pass.target().id();
        List<String> canaries =
                pass.network().masternodes(one -> Canaries.wasRestartedFor(one, target)).stream()
                        .map(Masternode::name)
                        .toList();
        pass.change(
                next -> next.hold(withSoak(pass, pass.now())).upgrading(canaries).deadlineAt(null));
        pass.tell(
                EventReason.ROLLOUT_HELD,
                "%s runs on %s, and waits for %s"
                        .formatted(pass.current().image(), Words.few(canaries), awaited(pass)));
        return pass.waitFor(awaited(pass));
    }

    /** The soak time may change during the hold. */
    private static HoldStatus withSoak(RolloutPass pass, Instant since) {
        return new HoldStatus(
                since.plus(pass.input().spec().rollout().soak().duration()), since, null);
    }

    /** With long block intervals the gates check only heartbeats, and would pass on a halted chain. */
    private static Transition waitForChain(RolloutPass pass) {
        String problem = "blocks: the chain has halted during the hold";
        Patience.begin(pass);
        return Patience.isOver(pass) ? new Transition.Fail(problem) : pass.waitFor(problem);
    }

    private static String awaited(RolloutPass pass) {
        RolloutStatus rollout = pass.current();
        return reason(pass).equals(Optional.of(WaitReason.SOAKING))
                ? "the end of rollout.soak at " + Promotions.hold(rollout).orElseThrow().soakUntil()
                : "promotion: timenet promote, or the annotation %s: %s"
                        .formatted(Promotions.ANNOTATION, Promotions.valueFor(rollout));
    }

    /** Time in which the rollout was paused does not count as soak. */
    static void postpone(RolloutPass pass, Duration paused) {
        Promotions.hold(pass.current())
                .ifPresent(hold ->
                        pass.change(next -> next.hold(withSoak(pass, hold.since().plus(paused)))));
    }

    /** Clears the stale promotion once the annotation from before the rollout has been removed or changed. */
    static void forgetStalePromotion(RolloutPass pass) {
        String stale = pass.current().stalePromotion();
        if (stale != null && !stale.equals(pass.input().annotations().get(Promotions.ANNOTATION))) {
            pass.change(next -> next.stalePromotion(null));
        }
    }
}
