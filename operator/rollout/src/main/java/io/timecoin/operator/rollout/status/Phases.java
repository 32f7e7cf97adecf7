package io.timecoin.operator.rollout.status;

import io.timecoin.crds.v1alpha1.status.HibernationStatus;
import io.timecoin.crds.v1alpha1.status.HibernationStep;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import java.util.Objects;
import java.util.Optional;

/** Derives {@code status.phase} and the short summaries of a rollout and of scaling. */
final class Phases {
    private Phases() {}

    static Phase of(ReconcileContext context) {
        if (context.network().masternodes().isEmpty()) {
            return Phase.PENDING;
        }
        Optional<HibernationStatus> sleep = context.input().hibernation();
        if (sleep.isPresent()) {
            return of(sleep.get().step());
        }
        boolean pending = context.active().isPresent() || context.isRolloutDue();
        if (pending && context.isPaused()) {
            return Phase.PAUSED;
        }
        return context.unresolvedRollout()
                .map(rollout -> of(context, rollout))
                .orElseGet(() -> whileIdle(context));
    }

    private static Phase of(HibernationStep step) {
        return switch (step) {
            case STOPPING -> Phase.HIBERNATING;
            case ASLEEP -> Phase.HIBERNATED;
            case WAKING -> Phase.WAKING;
        };
    }

    private static Phase of(ReconcileContext context, RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING, FINAL_GATE ->
                    context.stable().isEmpty() ? Phase.BOOTSTRAPPING : Phase.ROLLING_OUT;
            case ROLLING_BACK, FINAL_GATE_OF_ROLLBACK -> Phase.ROLLING_BACK;
            case PAUSED -> Phase.PAUSED;
            case FAILED -> Phase.DEGRADED;
            case COMPLETE, ROLLED_BACK -> whileIdle(context);
        };
    }

    private static Phase whileIdle(ReconcileContext context) {
        if (context.stable().isEmpty()) {
            return Phase.PENDING;
        }
        return context.input().isHalted() ? Phase.DEGRADED : Phase.RUNNING;
    }

    /** Summarizes the rollout for a table column. */
    static String summary(RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING -> progress(rollout);
            case FINAL_GATE -> "final gate";
            case ROLLING_BACK -> "rollback " + rollout.wave() + "/" + rollout.waves();
            case FINAL_GATE_OF_ROLLBACK -> "final gate of rollback";
            case PAUSED -> "paused";
            case COMPLETE -> "complete";
            case ROLLED_BACK -> rollout.abortedAt() == null ? "rolled back" : "aborted";
            case FAILED -> "failed";
        };
    }

    private static String progress(RolloutStatus rollout) {
        PreflightStatus preflight = rollout.preflight();
        if (preflight != null && preflight.step() == PreflightStep.RUNNING) {
            return "preflight";
        }
        String held = Promotions.hold(rollout).isPresent() ? ", held" : "";
        return rollout.wave() == 0
                ? "before wave 1"
                : "wave " + rollout.wave() + "/" + rollout.waves() + held;
    }

    /** Summarizes the scaling step and what it waits for. */
    static String summary(ScalingStatus scaling) {
        String what =
                switch (scaling.step()) {
                    case SYNCING, JOINING -> " joins";
                    case LEAVING, REMOVING -> " leaves";
                };
        return "%s%s: waiting for %s"
                .formatted(
                        scaling.masternode(),
                        what,
                        Objects.requireNonNullElse(scaling.waitingFor(), "the next reconcile"));
    }
}
