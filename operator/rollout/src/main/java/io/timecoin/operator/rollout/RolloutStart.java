package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.rollout.network.ChainLiveness;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.NodeLiveness;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.plan.WaveLimits;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.function.Predicate;

/**
 * Starts a rollout and chooses its strategy.
 *
 * <ol>
 *   <li>An image that is known not to support the active rule set fails before any masternode restarts.
 *   <li>Masternodes that are down while the chain is live are excused: the gates check only the others.
 *   <li>The strategy is chosen once the chain's liveness is certain. On a halted chain and at the first start, all
 *       masternodes restart at once and none is excused.
 * </ol>
 */
final class RolloutStart {
    /** The setting that makes a node prune old blocks. */
    private static final String KEEP_BLOCKS = Setting.KEEP_BLOCKS.variable();

    private RolloutStart() {}

    static Transition begin(ReconcileContext context) {
        return begin(context, _ -> true);
    }

    /** Replaces the rollout in progress. A masternode that was live when that one began is not excused. */
    static Transition supersede(ReconcileContext context) {
        RolloutStatus old = context.current();
        String failure = old.failure() == null ? "the spec changed" : old.failure();
        context.record(
                RolloutEnd.record(
                        context,
                        old.toBuilder().failure(failure).build(),
                        RolloutOutcome.SUPERSEDED));
        context.emit(
                EventReason.ROLLOUT_SUPERSEDED,
                "%s is superseded by %s in wave %d of %d"
                        .formatted(
                                old.image(),
                                context.input().desired().image(),
                                old.wave(),
                                old.waves()));
        return begin(context, one -> old.excused().contains(one.name()));
    }

    private static Transition begin(ReconcileContext context, Predicate<Masternode> mayBeExcused) {
        Revision desired = context.input().desired();
        context.clearFailedRevision();
        context.set(
                RolloutStatus.builder(
                                desired.id(), desired.image(), RolloutStep.UPGRADING, context.now())
                        .from(context.stable().map(Revision::image).orElse(null))
                        .stalePromotion(context.input().annotations().get(Promotions.ANNOTATION))
                        .excused(
                                context.network().masternodes(one -> isDown(context, one)).stream()
                                        .filter(mayBeExcused)
                                        .map(Masternode::name)
                                        .toList())
                        .build());
        return KnownRules.refusal(context.input().previous(), desired.image())
                .<Transition>map(Transition.Fail::new)
                .orElseGet(Transition.Evaluate::new);
    }

    private static boolean isDown(ReconcileContext context, Masternode masternode) {
        NodeLiveness liveness = context.network().liveness(masternode);
        return liveness == NodeLiveness.DOWN || liveness == NodeLiveness.IMPAIRED;
    }

    /** Chooses the strategy, or waits while the chain's liveness is in doubt. */
    static Transition decideStrategy(ReconcileContext context) {
        boolean needsNoBlocks = needsNoBlocks(context);
        if (!needsNoBlocks && context.input().chain().liveness() == ChainLiveness.DOUBTFUL) {
            return context.waitFor(QuorumBudget.describe(context.network()));
        }
        context.change(next -> next.strategy(strategy(context)));
        if (needsNoBlocks) {
            context.change(next -> next.excused(List.of()));
        }
        emitStartEvents(context, isFirstStart(context));
        return new Transition.NextWave();
    }

    /** The strategy of a rollout that begins now. */
    static RolloutStrategy strategy(ReconcileContext context) {
        return needsNoBlocks(context)
                ? RolloutStrategy.ALL_AT_ONCE
                : context.input().spec().rollout().strategy();
    }

    /** Whether there is no block production to protect. */
    private static boolean needsNoBlocks(ReconcileContext context) {
        return isFirstStart(context) || context.input().isHalted();
    }

    private static boolean isFirstStart(ReconcileContext context) {
        return context.stable().isEmpty()
                && context.network().live() < context.network().quorum().votes();
    }

    private static void emitStartEvents(ReconcileContext context, boolean firstStart) {
        WaveLimits limits = context.limits();
        List<List<String>> waves =
                Planner.plan(context.network(), context.current().revision(), limits);
        String how =
                switch (limits.strategy()) {
                    case PARALLEL, ONE_BY_ONE -> "in " + MessageText.count(waves.size(), "wave");
                    case ALL_AT_ONCE -> "all at once" + (firstStart ? ", the first start" : "");
                };
        context.emit(
                EventReason.ROLLOUT_STARTED,
                "%s rolls out to %s %s%s"
                        .formatted(
                                context.current().image(),
                                MessageText.count(
                                        waves.stream().mapToInt(List::size).sum(), "masternode"),
                                how,
                                context.input().isHalted() && !firstStart
                                        ? ": the chain has halted already"
                                        : ""));
        Quorum quorum = context.network().quorum();
        if (limits.strategy() == RolloutStrategy.PARALLEL
                && limits.exceeds(quorum, context.network().masternodes().size())) {
            context.emit(
                    EventReason.BUDGET_CLAMPED,
                    "maxUnavailable is %s, but a quorum of %d can tolerate losing %d of %d masternodes: waves are limited to that"
                            .formatted(
                                    limits.maxUnavailable(),
                                    quorum.votes(),
                                    quorum.faultTolerance(),
                                    quorum.members()));
        }
        if (context.input().spec().masternodes().stream().allMatch(RolloutStart::prunes)) {
            context.emit(
                    EventReason.HISTORY_PRUNED,
                    "every pool sets %s: a new masternode can start only from a backup or snapshot; remove it from one pool"
                            .formatted(KEEP_BLOCKS));
        }
    }

    private static boolean prunes(MasternodePool pool) {
        return pool.env().stream().anyMatch(setting -> setting.name().equals(KEEP_BLOCKS));
    }
}
