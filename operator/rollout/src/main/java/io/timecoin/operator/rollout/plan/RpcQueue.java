package io.timecoin.operator.rollout.plan;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Hands out the ready RPC nodes (tier None) wave by wave. They serve clients, and have a budget of their own: half of
 * them per wave, and only one until the canaries are upgraded. The last ready one waits for the others to become ready.
 */
final class RpcQueue {
    private final List<Masternode> waiting;
    private final int width;
    private final boolean areCanaries;
    private int budget;
    private boolean hasCanary;

    /**
     * Queues the outdated RPC nodes that are ready.
     *
     * @param canaries the canaries of the rollout, which are RPC nodes if it changes no voter
     */
    RpcQueue(Network network, RolloutScope scope, WaveLimits limits, Canaries canaries) {
        List<Masternode> all = network.masternodes(one -> one.tier() == Tier.NONE && !one.hibernated());
        List<Masternode> outdated = scope.outdated(network).stream().filter(all::contains).toList();
        int ready = network.count(RpcQueue::servesClients);
        boolean othersReturn = outdated.stream().anyMatch(one -> !one.ready());

        waiting = new ArrayList<>(outdated.stream().filter(Masternode::ready).toList());
        width = limits.strategy() == RolloutStrategy.ONE_BY_ONE ? 1 : Math.max(1, all.size() / 2);
        areCanaries = !Collections.disjoint(canaries.left(), waiting);
        budget = ready == 1 && !othersReturn ? 1 : Math.max(0, ready - 1);
        hasCanary =
                othersReturn || all.stream().anyMatch(one -> one.isAssigned(scope.target()) && scope.runsChange(one));
    }

    static boolean servesClients(Masternode masternode) {
        return masternode.tier() == Tier.NONE && masternode.ready();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Removes the nodes of the next wave. The canaries can take several waves, which must not reach all RPC nodes. */
    List<Masternode> next(boolean isCanaryWave) {
        int canaryWidth = hasCanary && !areCanaries ? 0 : 1;
        List<Masternode> wave = Zones.take(waiting, Math.min(budget, isCanaryWave ? canaryWidth : width));
        hasCanary |= !wave.isEmpty();
        budget = width;
        return wave;
    }
}
