package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Step;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Excuses the masternodes that go away for a cause that cannot be the rollout's, because they run the stable revision (rollout-reference.md,
 * Failures). They count as down, so the waves continue only as far as the quorum allows.
 */
final class LostMasternodes {
    private LostMasternodes() {}

    /** Excuses those whose Pod or host has gone, and gates again those that are back or crash. */
    static Step update(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        if (context.stable().isEmpty()
                || (!context.isRollback() && rollout.strategy() == RolloutStrategy.ALL_AT_ONCE)) {
            return Step.of(context);
        }
        List<String> back =
                rollout.lostMasternodes().stream()
                        .filter(name -> !isStillAway(context, name))
                        .toList();
        List<String> gone =
                downOnStable(context).filter(Masternode::isGone).map(Masternode::name).toList();
        Step step = Step.of(context, state -> state.lose(gone, back));
        return gone.isEmpty()
                ? step
                : step.emit(
                        EventReason.MASTERNODE_LOST,
                        "the Pod or host of %s is gone, which the change cannot have caused; %s"
                                .formatted(
                                        MessageText.abbreviate(gone),
                                        QuorumBudget.describe(context.network())));
    }

    /** Returns the masternodes that are down on the stable revision, and neither excused nor restarted by the wave. */
    static Stream<Masternode> downOnStable(ReconcileContext context) {
        RolloutStatus rollout = context.rollout().orElseThrow();
        return context.network().masternodes(context.network()::isDown).stream()
                .filter(one ->
                        context.stable()
                                .filter(stable -> one.hasTemplateOf(stable.id()))
                                .isPresent())
                .filter(one ->
                        !rollout.excused().contains(one.name()) && !mayBeRestarting(rollout, one));
    }

    /** A wave has a deadline from its first restart on, which the observed StatefulSets may not show yet. */
    private static boolean mayBeRestarting(RolloutStatus rollout, Masternode masternode) {
        boolean isOutdated =
                !masternode.isAssigned(rollout.revision())
                        && !(RolloutPhase.of(rollout) instanceof RolloutPhase.RollingBack);
        return rollout.upgrading().contains(masternode.name())
                && (rollout.deadlineAt() != null || !isOutdated);
    }

    private static boolean isStillAway(ReconcileContext context, String name) {
        return context.network()
                .find(name)
                .filter(one -> !context.network().isLive(one) && !one.isInCrashLoop())
                .isPresent();
    }
}
