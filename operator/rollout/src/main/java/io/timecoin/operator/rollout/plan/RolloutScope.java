package io.timecoin.operator.rollout.plan;

import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says which masternodes a rollout or rollback moves, and how they count.
 *
 * @param target the ID of the revision that they move to
 * @param stable the ID of the last revision that completed
 * @param skipped masternodes that keep their revision
 * @param excused masternodes that were down when the rollout began
 * @param deferred masternodes that went away during the rollout, and keep their revision until the last wave
 * @param joiningCanaries how many masternodes run a change and are not registered yet
 * @param leavingSeats how many live voters count as down, because the chain may release them at any time
 */
public record RolloutScope(
        String target,
        Optional<String> stable,
        Set<String> skipped,
        Set<String> excused,
        Set<String> deferred,
        int joiningCanaries,
        int leavingSeats) {

    public RolloutScope {
        skipped = Set.copyOf(skipped);
        excused = Set.copyOf(excused);
        deferred = Set.copyOf(deferred);
    }

    /** Returns the scope that moves every masternode to a revision, while none joins or leaves. */
    public static RolloutScope of(String target) {
        return new RolloutScope(target, Optional.empty(), Set.of(), Set.of(), Set.of(), 0, 0);
    }

    /** Returns the masternodes that have yet to be restarted. */
    public List<Masternode> outdated(Network network) {
        return network.masternodes(one -> !one.isAssigned(target) && !skipped.contains(one.name()));
    }

    /** Whether a masternode is assigned something other than the stable revision, by this rollout or an earlier one. */
    public boolean runsChange(Masternode masternode) {
        return !masternode.hibernated()
                && masternode.assigned().isPresent()
                && stable.map(id -> !masternode.hasTemplateOf(id))
                        .orElseGet(() -> masternode.hasTemplateOf(target));
    }

    /** Returns how many more live voters may stop: n − q − down, which is negative without a quorum. */
    public int budget(Network network) {
        return network.live() - network.quorum().votes() - leavingSeats;
    }
}
