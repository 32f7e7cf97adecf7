package io.timecoin.operator.rollout.plan;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Identifies the canaries of a rollout: the registered masternodes that it changes, or all changed nodes if none is
 * registered. They are counted against the stable revision, so a canary stays one when an edit of another pool
 * supersedes its rollout.
 *
 * @param upgraded the canaries that are assigned the revision. One that was down before counts once it is live
 * @param left the candidates that are still to be restarted, without those that wait for the last wave
 */
public record Canaries(List<Masternode> upgraded, List<Masternode> left) {
    public Canaries {
        upgraded = List.copyOf(upgraded);
        left = List.copyOf(left);
    }

    public static Canaries of(Network network, RolloutScope scope) {
        List<Masternode> upgraded = tested(network, scope);
        List<Masternode> left = scope.outdated(network).stream().filter(one -> !scope.isDeferred(one)).toList();
        boolean changesVoters =
                scope.joiningCanaries() > 0
                        || Stream.concat(upgraded.stream(), left.stream()).anyMatch(network::isRegistered);
        Predicate<Masternode> counts = one -> !changesVoters || network.isRegistered(one);
        return new Canaries(upgraded.stream().filter(counts).toList(), left.stream().filter(counts).toList());
    }

    /** Returns all nodes that test the revision: the upgraded canaries, and RPC nodes that were restarted with them. */
    public static List<Masternode> tested(Network network, RolloutScope scope) {
        return network.masternodes(one ->
                one.isAssigned(scope.target())
                        && scope.runsChange(one)
                        && (network.isLive(one) || !scope.excused().contains(one.name())));
    }

    /** How many more must be upgraded for {@code rollout.canary}. */
    public int missing(int wanted) {
        return Math.clamp(wanted - upgraded.size(), 0, left.size());
    }
}
