package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.Obstacle;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.reconcile.WaitReason;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Evaluates the gates over the whole network after the last wave of a rollout or rollback.
 *
 * <ol>
 *   <li>If a masternode no longer has the target revision, the waves resume.
 *   <li>All masternodes except the excused ones are checked. A failure is handled as in a wave.
 *   <li>If the gates pass but an excused masternode is still down, completion waits for it without a deadline.
 *   <li>Otherwise the rollout or rollback succeeds.
 * </ol>
 */
final class FinalGate {

    private FinalGate() {}

    static Transition enter(ReconcileContext context, boolean keepSamples) {
        RolloutStep step =
                context.isRollback() ? RolloutStep.FINAL_GATE_OF_ROLLBACK : RolloutStep.FINAL_GATE;
        int waves = context.current().wave();
        context.change(next ->
                next.step(step)
                        .waves(waves)
                        .upgrading(List.of())
                        .deadlineAt(ProgressDeadline.ofFinalGate(context)));
        if (keepSamples) {
            return new Transition.Evaluate();
        }
        context.change(next -> next.passes(0).sampledAt(null).baseline(null).gates(List.of()));
        return context.waitFor("gates of the whole network");
    }

    /** Returns the names of the masternodes that the final gate checks. */
    static NavigableSet<String> checkedNames(ReconcileContext context) {
        NavigableSet<String> gated = new TreeSet<>();
        context.network().masternodes().stream().map(Masternode::name).forEach(gated::add);
        context.current().excused().forEach(gated::remove);
        retainGated(context, gated);
        return gated;
    }

    static void retainGated(ReconcileContext context, Set<String> names) {
        context
                .network()
                .masternodes(Scopes.gated(context, context.target().id()).negate())
                .stream()
                .map(Masternode::name)
                .forEach(names::remove);
    }

    static Transition evaluate(ReconcileContext context) {
        if (ProgressDeadline.hasLostQuorum(context)) {
            return new Transition.Fail(QuorumBudget.obstacle(context.network()));
        }
        Optional<Transition> fault = RevisionFaults.find(context);
        if (fault.isPresent()) {
            return fault.get();
        }
        if (!Scopes.current(context).outdated(context.network()).isEmpty()) {
            RolloutStep step =
                    context.isRollback() ? RolloutStep.ROLLING_BACK : RolloutStep.UPGRADING;
            context.change(next -> next.step(step).deadlineAt(null));
            return new Transition.NextWave();
        }
        GateContext gateContext =
                ProgressDeadline.gateContext(context, checkedNames(context), true);
        Sampling sampling = ProgressDeadline.sampleGates(context, gateContext);
        if (!sampling.isPassed()) {
            return ProgressDeadline.waitOrFail(context, gateContext, sampling.report());
        }
        Optional<Obstacle> missing =
                context.isRollback() ? Optional.empty() : excusedProblem(context);
        if (missing.isEmpty()) {
            return new Transition.Succeed();
        }
        context.change(next -> next.deadlineAt(null));
        return context.waitFor(
                new Obstacle(
                        "masternodes down: " + missing.get().message() + QuorumBudget.ADVICE,
                        missing.get().masternodes()),
                WaitReason.MASTERNODES_DOWN);
    }

    /** Returns the first problem of the excused masternodes; empty once all are back. */
    private static Optional<Obstacle> excusedProblem(ReconcileContext context) {
        TreeSet<String> excused = new TreeSet<>(context.current().excused());
        retainGated(context, excused);
        return ProgressDeadline.obstacle(
                Gates.evaluate(
                        ProgressDeadline.gateContext(context, excused, true).withoutBaseline(),
                        EnumSet.of(GateName.VERSION, GateName.READY, GateName.HANDSHAKES)));
    }
}
