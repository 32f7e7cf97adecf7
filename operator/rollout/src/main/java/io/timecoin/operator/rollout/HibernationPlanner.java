package io.timecoin.operator.rollout;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.HibernatedNodes;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which masternodes may hibernate now, and which of them are stopped without a graceful shutdown.
 *
 * <p>A masternode in {@code spec.hibernate} that does not contribute to the quorum may hibernate at any time, even
 * while a rollout waits for it. A live voter may only while no rollout is in progress and the quorum can tolerate
 * losing it. A hibernated masternode stays hibernated, regardless of the others.
 */
final class HibernationPlanner {
    private HibernationPlanner() {}

    /**
     * Stops all masternodes immediately if the network hibernates and has all voters of its chain. A shared chain
     * continues, so there they shut down gracefully, one at a time.
     */
    static void stopAllIfHibernating(ReconcileContext context) {
        Network network = context.network();
        if (context.input().isHibernated() && network.hasWholeChain()) {
            context.input().roster().all().stream()
                    .filter(one -> one.instance().isPresent())
                    .forEach(one -> context.addAction(new Action.Terminate(one.name())));
        }
    }

    static HibernatedNodes plan(ReconcileContext context) {
        Network network = context.network();
        int spare = network.live() - network.quorum().votes();
        List<String> asleep = new ArrayList<>();
        Map<String, String> refused = new LinkedHashMap<>();
        for (String name : context.input().spec().hibernate()) {
            Optional<Masternode> known = find(context, name);
            boolean isNeeded = known.filter(one -> contributesToQuorum(network, one)).isPresent();
            if (known.isEmpty()) {
                refused.put(name, "there is no such masternode");
            } else if (isNeeded && context.active().isPresent()) {
                refused.put(name, "a rollout is in progress");
            } else if (isNeeded && spare <= 0) {
                refused.put(
                        name,
                        "the quorum cannot tolerate losing another voter; "
                                + QuorumBudget.describe(network));
            } else {
                spare -= isNeeded ? 1 : 0;
                asleep.add(name);
                if (network.isUnresponsive(known.get())) {
                    context.addAction(new Action.Terminate(name));
                }
            }
        }
        return new HibernatedNodes(asleep, refused);
    }

    private static Optional<Masternode> find(ReconcileContext context, String name) {
        return context.input().roster().all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst();
    }

    /** Whether the masternode is a voter that is live, may be live, or is restarting. */
    private static boolean contributesToQuorum(Network network, Masternode masternode) {
        return network.isVoter(masternode)
                && switch (network.liveness(masternode)) {
                    case LIVE, UNKNOWN, RESTARTING -> true;
                    case IMPAIRED, HIBERNATED, DOWN -> false;
                };
    }
}
