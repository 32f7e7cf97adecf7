package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.ProofStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.rollout.network.Masternode;
import java.util.List;
import java.util.stream.Stream;

/** Completes a rollout that an operator before 1.6.0 has stored. */
final class EarlierOperators {
    private EarlierOperators() {}

    /** Adds the proof. The waves that the earlier operator has passed count, except for the masternodes that it did not check. After a failure, the status does not tell which those are. */
    static RolloutStatus withProof(RolloutStatus stored, ReconcileInput input) {
        if (stored.proof() != null
                || stored.step() == RolloutStep.COMPLETE
                || stored.step() == RolloutStep.ROLLED_BACK) {
            return stored;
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
        return stored.toBuilder()
                .proof(
                        ProofStatus.NONE
                                .withUnproven(
                                        Stream.concat(wave.stream(), unchecked).distinct().toList())
                                .withDownOnStable(downOnStable))
                .build();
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
