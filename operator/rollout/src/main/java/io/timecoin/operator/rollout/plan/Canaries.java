package io.timecoin.operator.rollout.plan;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.List;

/**
 * The nodes that count as canaries of a revision: the voters that it restarts, or all such nodes if it restarts no voter. A pool
 * that runs alike without a restart has tried nothing.
 *
 * @param upgraded those that have been restarted
 * @param left those that are still to be restarted
 */
public record Canaries(List<Masternode> upgraded, List<Masternode> left) {
    public Canaries {
        upgraded = List.copyOf(upgraded);
        left = List.copyOf(left);
    }

    /** The canaries of the revision with this id. */
    public static Canaries of(Network network, String target) {
        List<Masternode> changing =
                network.masternodes(one -> !one.isAssigned(target) || wasRestartedFor(one, target));
        List<Masternode> voters = changing.stream().filter(network::isCounted).toList();
        List<Masternode> counted = voters.isEmpty() ? changing : voters;
        return new Canaries(
                counted.stream().filter(one -> one.isAssigned(target)).toList(),
                counted.stream().filter(one -> !one.isAssigned(target)).toList());
    }

    /** Whether a node has this very revision, and not one that runs alike. */
    public static boolean wasRestartedFor(Masternode masternode, String target) {
        return !masternode.asleep()
                && masternode.isAssigned(target)
                && masternode
                        .instance()
                        .filter(running -> running.revision().equals(target))
                        .isPresent();
    }

    /** How many more must be upgraded for {@code rollout.canary}. */
    public int missing(int wanted) {
        return Math.clamp(wanted - upgraded.size(), 0, left.size());
    }
}
