package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Completes a failed first start or rollback once the network has become healthy, without restarting anything. An
 * upgrade that was paused or rolled back needs manual action.
 */
final class LateCompletion {

    private LateCompletion() {}

    /** Returns a successful end for the failed rollout if every gate now passes for the whole network. */
    static Optional<Transition> of(ReconcileContext context) {
        return context.unresolvedRollout()
                .filter(rollout ->
                        rollout.step() == RolloutStep.FAILED || context.stable().isEmpty())
                .flatMap(rollout -> of(context, rollout));
    }

    private static Optional<Transition> of(ReconcileContext context, RolloutStatus failed) {
        Revision target =
                context.stable().orElseGet(() -> Revision.of(failed.revision(), failed.image()));
        if (!isHealthy(context, target)) {
            return Optional.empty();
        }
        RolloutStep step =
                target.id().equals(failed.revision())
                        ? RolloutStep.FINAL_GATE
                        : RolloutStep.FINAL_GATE_OF_ROLLBACK;
        context.change(next -> next.step(step));
        return Optional.of(new Transition.Succeed());
    }

    private static boolean isHealthy(ReconcileContext context, Revision target) {
        Set<String> gated =
                context.network().masternodes(Scopes.gated(context, target.id())).stream()
                        .map(Masternode::name)
                        .collect(Collectors.toSet());
        GateContext gateContext =
                new GateContext(
                        context.input().spec(),
                        context.network(),
                        target,
                        gated,
                        true,
                        true,
                        Optional.empty(),
                        context.now());
        return context.network()
                        .masternodes(
                                one -> gated.contains(one.name()) && !one.isAssigned(target.id()))
                        .isEmpty()
                && Gates.evaluate(gateContext.withBackdatedBaseline()).isPassed();
    }
}
