package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.ProofStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.rollout.network.Masternode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes a rollout that an operator before 1.6.0 has stored. */
final class EarlierOperators {
    private EarlierOperators() {}

    /** Returns the proof that it lacks, if any. The waves that the earlier operator has passed count, except for the masternodes that it did not check. After a failure, the status does not tell which those are. */
    static Optional<ProofStatus> missingProof(RolloutStatus stored, ReconcileInput input) {
        if (stored.proof() != null
                || stored.step() == RolloutStep.COMPLETE
                || stored.step() == RolloutStep.ROLLED_BACK) {
            return Optional.empty();
        }
        List<String> wave = Promotions.hold(stored).isPresent() ? List.of() : stored.upgrading();
        Stream<String> unchecked =
                (stored.failure() == null
                                ? stored.excused().stream()
                                : input.network().masternodes().stream().map(Masternode::name))
                        .filter(name -> !isOnStable(name, input));
        List<String> downOnStable =
                stored.excused().stream()
                        .filter(name -> !stored.lostMasternodes().contains(name))
                        .toList();
        return Optional.of(
                ProofStatus.NONE
                        .withUnproven(Stream.concat(wave.stream(), unchecked).distinct().toList())
                        .withDownOnStable(downOnStable));
    }

    private static boolean isOnStable(String name, ReconcileInput input) {
        StableRevision stable = input.previous().stable();
        return stable != null
                && input.network()
                        .find(name)
                        .filter(one -> one.hasTemplateOf(stable.revision()))
                        .isPresent();
    }
}
