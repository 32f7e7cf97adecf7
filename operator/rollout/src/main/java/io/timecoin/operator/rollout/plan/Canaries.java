package io.timecoin.operator.rollout.plan;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.List;

/**
 * Identifies the canaries of a revision: the voters that it restarts, or all restarted nodes if none is a voter. A pool
 * that needs no restart has not tested the revision.
 *
 * @param upgraded the canaries that have been restarted
 * @param left the candidates that are still to be restarted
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
        List<Masternode> voters = changing.stream().filter(network::isVoter).toList();
        List<Masternode> counted = voters.isEmpty() ? changing : voters;
        return new Canaries(
                counted.stream().filter(one -> one.isAssigned(target)).toList(),
                counted.stream().filter(one -> !one.isAssigned(target)).toList());
    }

    /** Whether a node runs exactly this revision, rather than an equivalent one. */
    public static boolean wasRestartedFor(Masternode masternode, String target) {
        return !masternode.hibernated()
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
