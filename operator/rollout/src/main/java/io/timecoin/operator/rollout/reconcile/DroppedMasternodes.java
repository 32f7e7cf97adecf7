package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the masternodes that the spec has dropped, and that scaling removes ahead of a rollout (scaling-reference.md).
 */
public final class DroppedMasternodes {
    private DroppedMasternodes() {}

    /**
     * Returns the masternodes that may be deregistered once enough voters remain. Standbys come first, which would
     * otherwise take the seats, then voters that are down; within a pool, the highest ordinal first.
     */
    public static List<Masternode> admitted(ReconcileInput input) {
        Network network = input.network();
        if (input.roster().leaving().isEmpty()) {
            return List.of();
        }
        boolean isHeld = input.confirmationRequest().isPresent() || DeregistrationChecks.refusal(input).isPresent();
        return input.roster().leaving().reversed().stream()
                .filter(one -> !isHeld || input.scalingStep(one).isPresent())
                .filter(one -> AdmissionPolicy.refusal(input.spec().chain(), one.tier(), false).isEmpty())
                .sorted(Comparator.comparing(network::isVoter).thenComparing(network::isLive))
                .toList();
    }

    /**
     * Returns the masternodes that will leave and stop. One whose removal is refused is an ordinary member, and so are
     * those of {@code spec.deregistered}, which stay as full nodes.
     */
    public static List<Masternode> dropped(ReconcileInput input) {
        List<Masternode> admitted = input.spec().deregistered() ? List.of() : admitted(input);
        if (admitted.isEmpty()) {
            return List.of();
        }
        Network network = input.network();
        int successors = replacements(input).size() + network.awaitedSeats().size();
        int spareSeats = Math.max(0, network.quorum().members() + successors - DeregistrationChecks.MIN_VOTERS);
        return Stream.concat(
                        admitted.stream().filter(network::isStandby),
                        admitted.stream().filter(network::isVoter).limit(spareSeats))
                .toList();
    }

    /** Returns the masternodes that join before any voter leaves. */
    public static List<Masternode> replacements(ReconcileInput input) {
        return input.roster().joining().stream()
                .filter(one -> one.tier() != Tier.NONE)
                .filter(one -> AdmissionPolicy.joinRefusal(input.spec(), one).isEmpty())
                .toList();
    }

    /** Whether a voter's deregistration may have been sent, so that any block can release its seat. */
    public static boolean isUnderWay(ReconcileInput input, Masternode voter) {
        return input.scalingStep(voter).equals(Optional.of(ScalingStep.LEAVING))
                || DeregistrationChecks.awaitsMotion(input, voter);
    }
}
