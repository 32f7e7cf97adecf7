package io.timecoin.timenet.command.watch;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Instant;
import java.util.Optional;

/**
 * Judges the rollout that a command has aborted.
 *
 * @param startedAt identifies that rollout
 * @param stableRevision the revision that it returns to
 */
record AbortWait(Instant startedAt, String stableRevision) {
    /** Whether a new rollout, which a reverted spec began, has taken over the return to the stable revision. */
    boolean isTakenOverBy(RolloutStatus rollout) {
        return !rollout.startedAt().equals(startedAt) && rollout.revision().equals(stableRevision);
    }

    /** Returns the outcome, or empty to keep waiting. The platform must have seen the annotation. */
    Optional<Outcome> outcome(RolloutStatus rollout, TimeNetworkStatus status) {
        if (!rollout.startedAt().equals(startedAt)) {
            return Optional.of(new Outcome.Superseded(rollout.image()));
        }
        return switch (rollout.step()) {
            case ROLLED_BACK -> Optional.of(new Outcome.Done());
            case ROLLING_BACK, FINAL_GATE_OF_ROLLBACK ->
                    ConditionType.ROLLOUT_COMPLETE
                            .findIn(status)
                            .filter(ConditionReason.QUORUM_LOST::matches)
                            .map(waiting -> new Outcome.Held(waiting.getMessage()));
            case FAILED, PAUSED -> failed("the stable revision was not restored: " + rollout.failure());
            case UPGRADING, FINAL_GATE ->
                    failed(
                            "the rollout was not aborted: "
                                    + AbortAnnotation.refusal(status).orElse("the annotation was removed or replaced"));
            case COMPLETE -> failed("the rollout completed before it could be aborted");
        };
    }

    private static Optional<Outcome> failed(String reason) {
        return Optional.of(new Outcome.Failed(reason));
    }
}
