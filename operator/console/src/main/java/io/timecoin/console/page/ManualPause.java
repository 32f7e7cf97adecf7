package io.timecoin.console.page;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.platform.health.RolloutProgress;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.RolloutPause;
import java.util.Optional;

/**
 * A rollout that a user has paused, which is no fault.
 *
 * @param progress empty if it was paused before it began
 */
record ManualPause(Optional<RolloutProgress> progress) {
    static final String ADVICE = "To continue, press Resume on the Rollout page, or run timenet resume.";

    static Optional<ManualPause> of(HealthSummary health) {
        return RolloutPause.isManual(health.status())
                ? Optional.of(new ManualPause(health.rolloutProgress()))
                : Optional.empty();
    }

    /** Whether a condition only reports that changes wait. That of a rollback also names the failure. */
    boolean explains(Condition condition) {
        return ConditionType.ROLLOUT_COMPLETE.matches(condition)
                ? !isRollback()
                : ConditionReason.SCALING.matches(condition);
    }

    /** Describes the pause, and names the change that waits for its end. */
    Diagnosis diagnosis(Optional<PendingRollout> pending) {
        String change = pending.map(next -> " of " + next.describe()).orElse("");
        String what =
                progress.map(RolloutProgress::rollout)
                        .map(rollout ->
                                describe(rollout)
                                        + (pending.isEmpty() ? "" : " The rollout%s is pending.".formatted(change)))
                        .orElse("The rollout%s is paused before its first wave.".formatted(change));
        return new Diagnosis(what + " Blocks and payments continue.", ADVICE);
    }

    private String describe(RolloutStatus rollout) {
        return "The %s of %s is paused %s."
                .formatted(
                        isRollback() ? "rollback" : "rollout",
                        rollout.image(),
                        rollout.wave() == 0
                                ? "before its first wave"
                                : "at wave %d of %d".formatted(rollout.wave(), rollout.waves()));
    }

    private boolean isRollback() {
        return progress.filter(now -> now.stage() == RolloutProgress.Stage.ROLLING_BACK).isPresent();
    }
}
