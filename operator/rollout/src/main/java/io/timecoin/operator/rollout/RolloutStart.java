package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.rollout.network.ChainLiveness;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.Standing;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.Promotions;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.plan.WaveLimits;
import io.timecoin.operator.rollout.text.Words;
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

    static Transition begin(RolloutPass pass) {
        return begin(pass, _ -> true);
    }

    /** Replaces the rollout in progress. A masternode that was live when that one began is not excused. */
    static Transition supersede(RolloutPass pass) {
        RolloutStatus old = pass.current();
        String failure = old.failure() == null ? "the spec changed" : old.failure();
        pass.record(
                RolloutEnd.record(
                        pass, old.toBuilder().failure(failure).build(), RolloutOutcome.SUPERSEDED));
        pass.tell(
                EventReason.ROLLOUT_SUPERSEDED,
                "%s is superseded by %s in wave %d of %d"
                        .formatted(
                                old.image(),
                                pass.input().desired().image(),
                                old.wave(),
                                old.waves()));
        return begin(pass, one -> old.excused().contains(one.name()));
    }

    private static Transition begin(RolloutPass pass, Predicate<Masternode> mayBeExcused) {
        Revision desired = pass.input().desired();
        pass.forgetFailure();
        pass.set(
                RolloutStatus.builder(
                                desired.id(), desired.image(), RolloutStep.UPGRADING, pass.now())
                        .from(pass.stable().map(Revision::image).orElse(null))
                        .stalePromotion(pass.input().annotations().get(Promotions.ANNOTATION))
                        .excused(
                                pass.network().masternodes(one -> isDown(pass, one)).stream()
                                        .filter(mayBeExcused)
                                        .map(Masternode::name)
                                        .toList())
                        .build());
        return KnownRules.refusal(pass.input().previous(), desired.image())
                .<Transition>map(Transition.Fail::new)
                .orElseGet(Transition.Look::new);
    }

    private static boolean isDown(RolloutPass pass, Masternode masternode) {
        Standing standing = pass.network().standing(masternode);
        return standing == Standing.DOWN || standing == Standing.IMPAIRED;
    }

    /** Chooses the strategy, or waits while the chain's liveness is in doubt. */
    static Transition decideStrategy(RolloutPass pass) {
        boolean needsNoBlocks = needsNoBlocks(pass);
        if (!needsNoBlocks && pass.input().chain().liveness() == ChainLiveness.DOUBTFUL) {
            return pass.waitFor(Budget.words(pass.network()));
        }
        pass.change(next -> next.strategy(strategy(pass)));
        if (needsNoBlocks) {
            pass.change(next -> next.excused(List.of()));
        }
        announce(pass, isFirstStart(pass));
        return new Transition.NextWave();
    }

    /** The strategy of a rollout that begins now. */
    static RolloutStrategy strategy(RolloutPass pass) {
        return needsNoBlocks(pass)
                ? RolloutStrategy.ALL_AT_ONCE
                : pass.input().spec().rollout().strategy();
    }

    /** Whether there is no block production to protect. */
    private static boolean needsNoBlocks(RolloutPass pass) {
        return isFirstStart(pass) || pass.input().isHalted();
    }

    private static boolean isFirstStart(RolloutPass pass) {
        return pass.stable().isEmpty() && pass.network().live() < pass.network().quorum().votes();
    }

    private static void announce(RolloutPass pass, boolean firstStart) {
        WaveLimits limits = pass.limits();
        List<List<String>> waves = Planner.plan(pass.network(), pass.current().revision(), limits);
        String how =
                switch (limits.strategy()) {
                    case PARALLEL, ONE_BY_ONE -> "in " + Words.count(waves.size(), "wave");
                    case ALL_AT_ONCE -> "all at once" + (firstStart ? ", the first start" : "");
                };
        pass.tell(
                EventReason.ROLLOUT_STARTED,
                "%s rolls out to %s %s%s"
                        .formatted(
                                pass.current().image(),
                                Words.count(
                                        waves.stream().mapToInt(List::size).sum(), "masternode"),
                                how,
                                pass.input().isHalted() && !firstStart
                                        ? ": the chain has halted already"
                                        : ""));
        Quorum quorum = pass.network().quorum();
        if (limits.strategy() == RolloutStrategy.PARALLEL
                && limits.exceeds(quorum, pass.network().masternodes().size())) {
            pass.tell(
                    EventReason.BUDGET_CLAMPED,
                    "maxUnavailable is %s, but a quorum of %d can tolerate losing %d of %d masternodes: waves are limited to that"
                            .formatted(
                                    limits.maxUnavailable(),
                                    quorum.votes(),
                                    quorum.spare(),
                                    quorum.members()));
        }
        if (pass.input().spec().masternodes().stream().allMatch(RolloutStart::prunes)) {
            pass.tell(
                    EventReason.HISTORY_PRUNED,
                    "every pool sets %s: a new masternode can start only from a backup or snapshot; remove it from one pool"
                            .formatted(KEEP_BLOCKS));
        }
    }

    private static boolean prunes(MasternodePool pool) {
        return pool.env().stream().anyMatch(setting -> setting.name().equals(KEEP_BLOCKS));
    }
}
