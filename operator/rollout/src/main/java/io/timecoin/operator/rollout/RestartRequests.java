package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.RolloutState;
import io.timecoin.operator.rollout.reconcile.Step;
import java.util.Optional;

/**
 * Reacts to a new request to restart masternodes, such as {@code kubectl rollout restart} (rollouts.md, Restart the masternodes). Their settings
 * may have changed although the revision has not, so the request is checked like an edit, and retries like one.
 */
final class RestartRequests {
    private RestartRequests() {}

    /**
     * Records the current requests where they differ without a new one: an earlier operator began the rollout, or a
     * StatefulSet was deleted with its request after the rollout had ended.
     */
    static Step adopt(ReconcileContext context) {
        boolean wasDeleted = context.active().isEmpty() && !context.toRecreate().isEmpty();
        return context.rollout()
                        .filter(last -> last.restartRequest() == null || wasDeleted)
                        .isPresent()
                ? Step.of(context, RolloutState::coverRestartRequest)
                : Step.of(context);
    }

    /** Lets a failed revision roll out again. One that a person has aborted stays aborted. */
    static Step retryAfterFailure(ReconcileContext context) {
        return isNew(context)
                        && context.rollout().filter(last -> last.abortedAt() == null).isPresent()
                ? Step.of(context, RolloutState::forgetFailure)
                : Step.of(context);
    }

    /** Takes the rollout in progress back to its preflight for a new request. */
    static Step duringRollout(ReconcileContext context) {
        if (!isNew(context) || context.isRollback()) {
            return Step.of(context);
        }
        if (context.phase() instanceof RolloutPhase.BeforeWaves) {
            return Step.of(context, state -> state.forgetPreflight().coverRestartRequest());
        }
        return context.current().onHaltedChain()
                ? Step.of(context, RolloutState::coverRestartRequest)
                : RolloutStart.supersede(context, "a restart was requested");
    }

    private static boolean isNew(ReconcileContext context) {
        Optional<String> covered = context.rollout().map(RolloutStatus::restartRequest);
        Optional<String> current = context.input().workloads().restartRequest();
        return covered.isPresent()
                && current.isPresent()
                && !covered.equals(current)
                && !context.network().masternodes(Masternode::restart).isEmpty();
    }
}
