package io.timecoin.timenet.command.watch;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.Kstatus;
import io.timecoin.operator.rollout.text.PauseText;
import io.timecoin.timenet.output.StatusLines;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state that a command waits for a network to reach.
 *
 * @param isWanted whether a spec still requests that state; another client may have changed it
 * @param rolledBackStart the start time of a rollout that was rolled back before this command, which does not retry it
 * @param abort the rollout that this command has aborted
 */
public record WaitCondition(
        Predicate<TimeNetworkSpec> isWanted, Optional<Instant> rolledBackStart, Optional<AbortWait> abort) {
    /** Waits until all masternodes run this image. */
    public static WaitCondition image(String image) {
        return new WaitCondition(spec -> spec.image().equals(image), Optional.empty(), Optional.empty());
    }

    /** Waits until the image and masternodes match this spec. */
    public static WaitCondition spec(TimeNetworkSpec asked) {
        return new WaitCondition(
                spec -> spec.image().equals(asked.image()) && spec.masternodes().equals(asked.masternodes()),
                Optional.empty(),
                Optional.empty());
    }

    /** Waits until the network runs its spec, whichever that is by then. An earlier rollback of it is a failure. */
    public static WaitCondition latestSpec() {
        return new WaitCondition(_ -> true, Optional.empty(), Optional.empty());
    }

    /** Waits until the network runs, whatever its spec. */
    public static WaitCondition running(TimeNetworkStatus before) {
        return new WaitCondition(
                _ -> true,
                Optional.ofNullable(before.rollout())
                        .filter(rollout -> rollout.step() == RolloutStep.ROLLED_BACK)
                        .map(RolloutStatus::startedAt),
                Optional.empty());
    }

    /**
     * Waits until an aborted rollout has returned to the stable revision.
     *
     * @param before the status with that rollout and that revision
     */
    public static WaitCondition abort(TimeNetworkStatus before) {
        AbortWait abort =
                new AbortWait(requireNonNull(before.rollout()).startedAt(), requireNonNull(before.stable()).revision());
        return new WaitCondition(_ -> true, Optional.empty(), Optional.of(abort));
    }

    /** Returns an outcome if another change has superseded this one. */
    Optional<Outcome> superseded(TimeNetwork desired) {
        return isWanted.test(desired.getSpec())
                ? Optional.empty()
                : Optional.of(new Outcome.Superseded(desired.getSpec().image()));
    }

    /**
     * Returns the outcome, or empty to keep waiting.
     *
     * @param whole false if a masternode was stopped manually; handshakes and readiness are then not awaited
     */
    Optional<Outcome> reached(TimeNetwork desired, TimeNetworkStatus status, boolean whole) {
        if (!isObserved(status, desired) || IncidentTimer.incidentIn(status).isPresent()) {
            return Optional.empty();
        }
        if (desired.getSpec().hibernated()) {
            return Optional.of(status)
                    .filter(known -> known.phase() == Phase.HIBERNATED)
                    .map(_ -> new Outcome.Held("the network is hibernated, as spec.hibernated asks"));
        }
        RolloutStatus current = status.rollout();
        if (current != null && awaitsAbort(desired, current)) {
            return Optional.empty();
        }
        if (current != null && abort.isPresent() && !abort.get().isTakenOverBy(current)) {
            return abort.get().outcome(current, status);
        }
        Optional<RolloutStatus> failed =
                Optional.ofNullable(status.rollout())
                        .filter(rollout -> hasFailed(rollout.step()))
                        .filter(_ -> !ConditionType.ROLLOUT_COMPLETE.isTrueIn(status));
        boolean known = failed.filter(this::wasAlreadyRolledBack).isPresent();
        boolean complete = status.phase() == Phase.RUNNING && ConditionType.ROLLOUT_COMPLETE.isTrueIn(status);
        if (known || complete) {
            boolean connected =
                    ConditionType.READY.isTrueIn(status)
                            && (!whole || ConditionType.HANDSHAKES_HEALTHY.isTrueIn(status));
            // Ready needs only a quorum, and a masternode connects before it has caught up.
            boolean ready = !whole || new HealthSummary(status).unready().isEmpty();
            return scaled(desired, status)
                    .filter(outcome -> connected && (ready || !(outcome instanceof Outcome.Done)));
        }
        if (desired.getSpec().rollout().paused() && status.phase() == Phase.PAUSED && !isAborting(status)) {
            return Optional.of(new Outcome.Held("the rollout is paused; to resume it, " + PauseText.ADVICE));
        }
        Optional<Condition> waiting =
                ConditionType.ROLLOUT_COMPLETE
                        .findIn(status)
                        .filter(one ->
                                ConditionReason.OUTSIDE_WINDOW.matches(one)
                                        || ConditionReason.QUORUM_LOST.matches(one)
                                        || ConditionReason.CHECK_INCONCLUSIVE.matches(one)
                                        || (ConditionReason.AWAITING_PROMOTION.matches(one)
                                                && !isPromoted(desired, status)));
        if (waiting.isPresent()) {
            return waiting.map(Condition::getMessage).map(Outcome.Held::new);
        }
        Optional<Condition> stalled =
                ConditionType.ROLLOUT_COMPLETE
                        .findIn(status)
                        .filter(ConditionReason.PROGRESS_DEADLINE_EXCEEDED::matches);
        if (stalled.isPresent()) {
            return stalled.map(Condition::getMessage).map(Outcome.Failed::new);
        }
        // Scaling continues after a rollback, so wait for it.
        if (Kstatus.earlyVerdict(status).isPresent() && scaled(desired, status).isPresent()) {
            return Optional.of(new Outcome.Failed(StatusLines.failure(status)));
        }
        return failed.filter(
                        rollout -> rollout.step() != RolloutStep.ROLLED_BACK || scaled(desired, status).isPresent())
                .map(_ -> new Outcome.Failed(StatusLines.failure(status)));
    }

    /** Annotations do not change the generation, so the status may not reflect a promotion yet. */
    private static boolean isPromoted(TimeNetwork desired, TimeNetworkStatus status) {
        RolloutStatus rollout = status.rollout();
        return rollout != null && Promotions.isPromoted(rollout, desired.getMetadata().getAnnotations());
    }

    /** As with a promotion, the generation does not show whether the status reflects the annotation. */
    private static boolean awaitsAbort(TimeNetwork desired, RolloutStatus rollout) {
        return AbortAnnotation.isAbortable(rollout)
                && AbortAnnotation.isPending(rollout, desired.getMetadata().getAnnotations());
    }

    /** An abort runs even under {@code rollout.paused}. */
    private static boolean isAborting(TimeNetworkStatus status) {
        RolloutStatus rollout = status.rollout();
        return rollout != null && rollout.abortedAt() != null && rollout.completedAt() == null;
    }

    private boolean wasAlreadyRolledBack(RolloutStatus rollout) {
        return rolledBackStart.filter(rollout.startedAt()::equals).isPresent();
    }

    /** A status from an older generation says nothing about the current spec. */
    private static boolean isObserved(TimeNetworkStatus status, TimeNetwork desired) {
        Long observed = status.observedGeneration();
        return observed != null && observed >= requireNonNullElse(desired.getMetadata().getGeneration(), 0L);
    }

    /** Returns empty while scaling is in progress, unless it needs manual action. */
    private static Optional<Outcome> scaled(TimeNetwork desired, TimeNetworkStatus status) {
        Optional<Condition> unfinished = ConditionType.SCALED.findIn(status).filter(ConditionStatus.FALSE::matches);
        if (unfinished.isEmpty()) {
            return Optional.of(new Outcome.Done());
        }
        Condition scaled = unfinished.get();
        if (ConditionReason.COLLATERAL_MISSING.matches(scaled) && desired.getSpec().chain().join() != null) {
            // A joining network's funding address is new, so it cannot have been funded yet.
            return Optional.of(
                    new Outcome.Held(
                            scaled.getMessage() + ". Once that is provided, the masternodes register automatically"));
        }
        return ConditionReason.SCALING.matches(scaled)
                ? Optional.empty()
                : Optional.of(new Outcome.Failed(scaled.getReason() + ": " + scaled.getMessage()));
    }

    private static boolean hasFailed(RolloutStep step) {
        return switch (step) {
            case PAUSED, ROLLED_BACK, FAILED -> true;
            case UPGRADING, FINAL_GATE, ROLLING_BACK, FINAL_GATE_OF_ROLLBACK, COMPLETE -> false;
        };
    }
}
