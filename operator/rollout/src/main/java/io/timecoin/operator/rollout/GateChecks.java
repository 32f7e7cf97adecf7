package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.PartialDecision;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Evaluates the gates for the rollout in progress. */
final class GateChecks {
    private GateChecks() {}

    /** Takes a sample. Leaves the next move open once the gates have passed, and otherwise waits or fails. */
    static PartialDecision sample(ReconcileContext context, GateContext gates) {
        Sampling sampling = Sampling.take(context.current(), gates);
        PartialDecision sampled =
                PartialDecision.of(context, state -> state.sample(sampling))
                        .withGates(sampling.report());
        return sampling.isPassed()
                ? sampled
                : sampled.then(next -> ProgressDeadline.waitOrFail(next, gates, sampling.report()));
    }

    static GateContext of(ReconcileContext context, Set<String> checked, boolean isFinalGate) {
        return new GateContext(
                context.input().spec(),
                context.network(),
                context.target(),
                checked,
                Set.of(),
                context.current().strategy() == RolloutStrategy.ALL_AT_ONCE || isFinalGate,
                isFinalGate,
                Optional.ofNullable(context.current().baseline()),
                context.now());
    }

    /** Names the masternodes that match and that the gates check, unless they are excused. */
    static Set<String> gated(ReconcileContext context, Predicate<String> names) {
        return context.network().masternodes(Scopes.gated(context, context.target().id())).stream()
                .map(Masternode::name)
                .filter(names)
                .collect(Collectors.toSet());
    }

    /** Names the masternodes that the final gate checks. */
    static Set<String> wholeNetwork(ReconcileContext context) {
        return gated(context, name -> !context.current().excused().contains(name));
    }
}
