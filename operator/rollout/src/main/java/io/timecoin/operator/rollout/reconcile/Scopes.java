package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.plan.RolloutScope;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides which masternodes a rollout restarts and gates, while others join, leave or hibernate. */
public final class Scopes {
    private Scopes() {}

    /** Returns the scope of the rollout or rollback in progress. */
    public static RolloutScope current(ReconcileContext context) {
        return of(
                context,
                context.target().id(),
                context.limits().strategy(),
                context.current().excused());
    }

    /**
     * Returns the scope of a rollout.
     *
     * @param excused the masternodes that were down when it began
     */
    public static RolloutScope of(
            ReconcileContext context,
            String target,
            RolloutStrategy strategy,
            Collection<String> excused) {
        Optional<String> stable = context.stable().map(Revision::id);
        Set<String> skipped = new TreeSet<>(context.unrevertable(target));
        // A halted chain may need the vote of a dropped masternode, and so its upgrade.
        if (strategy != RolloutStrategy.ALL_AT_ONCE) {
            context.dropped().stream()
                    .filter(one -> stable.filter(one::hasTemplateOf).isPresent())
                    .forEach(one -> skipped.add(one.name()));
        }
        if (context.isRollback()
                && (!context.isRestartOnStable() || context.hasNewRestartRequest())) {
            // Their restart has had no preflight, or may be what has failed.
            context.network()
                    .masternodes(one -> one.restart() && one.hasTemplateOf(target))
                    .forEach(one -> skipped.add(one.name()));
        }
        Set<String> deferred =
                context.active()
                        .filter(rollout -> rollout.revision().equals(target))
                        .map(rollout -> Set.copyOf(rollout.lostMasternodes()))
                        .orElse(Set.of());
        boolean returnsToStable = stable.equals(Optional.of(target));
        return new RolloutScope(
                target,
                stable,
                skipped,
                Set.copyOf(excused),
                deferred,
                JoinerRevisions.onChange(context).size(),
                leavingSeats(context, returnsToStable || JoinerRevisions.waitForRollout(context)));
    }

    /**
     * A dropped voter counts as down. If the rollout cannot wait for the removal, it does only once its deregistration
     * is under way, which scaling never begins while a wave is down.
     */
    private static int leavingSeats(ReconcileContext context, boolean cannotWait) {
        Network network = context.network();
        return network.masternodes(one ->
                        network.isVoter(one)
                                && network.isLive(one)
                                && ((!cannotWait && context.isDropped(one))
                                        || DroppedMasternodes.isUnderWay(context.input(), one)))
                .size();
    }

    /** Whether the gates of a rollout to this revision check a masternode, unless it is excused. */
    public static Predicate<Masternode> gated(ReconcileContext context, String target) {
        List<String> unrevertable = context.unrevertable(target);
        return one ->
                !one.hibernated() && !context.isDropped(one) && !unrevertable.contains(one.name());
    }
}
