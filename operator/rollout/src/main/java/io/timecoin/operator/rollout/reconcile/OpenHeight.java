package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.RolloutTimers;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Network;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Tells since when the next block has been awaited before its slot. A voter that accepts a request begins the rounds of
 * that height, and until they end, no scheduled block can come either.
 */
final class OpenHeight {
    /** The values of {@code consensus.step} during the rounds. */
    private static final Set<String> DECIDING = Set.of("Propose", "Prevote", "Precommit");

    private OpenHeight() {}

    /** Returns since when a quorum of the own live voters has been seen in the rounds of the next height. */
    static Optional<Instant> since(ReconcileInput input, RolloutTimers stored) {
        Network network = input.network();
        long deciding =
                network.statuses(one -> network.isVoter(one) && network.isLive(one))
                        .map(NodeStatus::consensus)
                        .filter(state -> state.height() == network.height() + 1 && DECIDING.contains(state.step()))
                        .count();
        if (deciding < network.quorum().votes()) {
            return Optional.empty();
        }
        boolean isSameHeight =
                Optional.ofNullable(input.previous().chain())
                        .filter(chain -> chain.height() == network.height())
                        .isPresent();
        return Optional.ofNullable(stored.openedAt()).filter(_ -> isSameHeight).or(() -> Optional.of(input.now()));
    }
}
