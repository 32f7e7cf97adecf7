package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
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
                Stream.concat(
                                downOnStable(context).filter(Masternode::isGone),
                                goneBeforeRestart(context))
                        .map(Masternode::name)
                        .toList();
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
        List<String> excused = context.rollout().orElseThrow().excused();
        List<String> restarted = restartedOnStable(context);
        return context.network().masternodes(context.network()::isDown).stream()
                .filter(one -> isOnStable(context, one))
                .filter(one -> !excused.contains(one.name()) && !restarted.contains(one.name()));
    }

    /** Names the masternodes of the wave that have the stable revision, and may be gone because the wave has restarted them. */
    static List<String> restartedOnStable(ReconcileContext context) {
        if (context.active().isEmpty()) {
            return List.of();
        }
        RolloutStatus rollout = context.current();
        // The observed StatefulSets may not show the last assignments yet, which the wave awaits.
        List<String> assigned = context.isBeingChecked() ? rollout.awaitedMasternodes() : List.of();
        boolean isInherited = context.phase() instanceof RolloutPhase.BeforeWaves;
        return context
                .network()
                .masternodes(
                        one -> rollout.upgrading().contains(one.name()) && isOnStable(context, one))
                .stream()
                .filter(one ->
                        isInherited
                                || one.isAssigned(context.target().id())
                                || assigned.contains(one.name()))
                .map(Masternode::name)
                .toList();
    }

    /** A dead host is known as such only after a while, in which a wave may assign its masternode the change. */
    private static Stream<Masternode> goneBeforeRestart(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        return context
                .network()
                .masternodes(one -> one.container() instanceof ContainerState.Stopped)
                .stream()
                .filter(one ->
                        rollout.upgrading().contains(one.name())
                                && !rollout.excused().contains(one.name()))
                .filter(one ->
                        !isOnStable(context, one)
                                && context.stable()
                                        .map(Revision::id)
                                        .filter(one::runs)
                                        .isPresent());
    }

    private static boolean isOnStable(ReconcileContext context, Masternode masternode) {
        return context.stable().map(Revision::id).filter(masternode::hasTemplateOf).isPresent();
    }

    private static boolean isStillAway(ReconcileContext context, String name) {
        return context.network()
                .find(name)
                .filter(one -> !context.network().isLive(one) && !one.isInCrashLoop())
                .isPresent();
    }
}
