package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RevisionHistory;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Transition;
import java.util.Optional;

/**
 * Reacts to a new request to restart masternodes, such as {@code kubectl rollout restart} (rollouts.md, Restart the masternodes). Their settings
 * may have changed although the revision has not, so the request is checked like an edit, and retries like one.
 */
final class RestartRequests {
    private RestartRequests() {}

    /** Records the current request in a rollout that an earlier operator began, so that only later ones count as new. */
    static void adopt(ReconcileContext context) {
        if (context.rollout().filter(last -> last.restartRequest() == null).isPresent()) {
            cover(context);
        }
    }

    /** Lets a failed revision roll out again. One that a person has aborted stays aborted. */
    static void retryAfterFailure(ReconcileContext context) {
        if (isNew(context)
                && context.rollout().filter(last -> last.abortedAt() == null).isPresent()) {
            context.changeHistory(RevisionHistory::withoutFailed);
        }
    }

    /** Returns the next move of the rollout in progress, which goes back to its preflight for a new request. */
    static Transition duringRollout(ReconcileContext context) {
        if (!isNew(context) || context.isRollback()) {
            return new Transition.Evaluate();
        }
        if (context.phase() instanceof RolloutPhase.BeforeWaves) {
            context.change(next -> next.preflight(null));
        } else if (!context.current().onHaltedChain()) {
            return RolloutStart.supersede(context, "a restart was requested");
        }
        cover(context);
        return new Transition.Evaluate();
    }

    private static boolean isNew(ReconcileContext context) {
        Optional<String> covered = context.rollout().map(RolloutStatus::restartRequest);
        Optional<String> current = context.input().workloads().restartRequest();
        return covered.isPresent()
                && current.isPresent()
                && !covered.equals(current)
                && !context.network().masternodes(Masternode::restart).isEmpty();
    }

    private static void cover(ReconcileContext context) {
        context.input()
                .workloads()
                .restartRequest()
                .ifPresent(request -> context.change(next -> next.restartRequest(request)));
    }
}
