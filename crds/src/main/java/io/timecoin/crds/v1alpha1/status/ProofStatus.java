package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a rollout has yet to prove about its change, and the facts that it needs to judge that. */
@ApiBlock
public record ProofStatus(
        @JsonPropertyDescription(
                        "Masternodes that were given the change, and have yet to pass the gates while live or to show a signed block. Waves count such voters as down.")
                List<String> unproven,
        @JsonPropertyDescription(
                        "Masternodes that were down when the rollout began, and have not been live on the stable revision since. A rollback does not wait for them.")
                List<String> downOnStable,
        @JsonPropertyDescription(
                        "Height at which a voter with the change was first seen to have signed a block. That block counts towards minAdvance in the final gate.")
                @Nullable Long firstBlock,
        @JsonPropertyDescription(
                        "Height at which the number of voters last changed during the rollout. Only later blocks prove a change.")
                @Nullable Long seatsChangedAt,
        @JsonPropertyDescription(
                        "True if masternodes answered when the rollout began, and none of them approved payments.")
                @Nullable Boolean paymentsWereStopped) {

    /** The proof of a rollout that has restarted no masternode. */
    public static final ProofStatus NONE = new ProofStatus(List.of(), List.of(), null, null, null);

    public ProofStatus {
        unproven = unproven == null ? List.of() : List.copyOf(unproven);
        downOnStable = downOnStable == null ? List.of() : List.copyOf(downOnStable);
    }

    public ProofStatus withUnproven(List<String> names) {
        return new ProofStatus(
                names, downOnStable, firstBlock, seatsChangedAt, paymentsWereStopped);
    }

    public ProofStatus withDownOnStable(List<String> names) {
        return new ProofStatus(unproven, names, firstBlock, seatsChangedAt, paymentsWereStopped);
    }

    public ProofStatus withFirstBlock(long height) {
        return new ProofStatus(unproven, downOnStable, height, seatsChangedAt, paymentsWereStopped);
    }

    public ProofStatus withSeatsChangedAt(long height) {
        return new ProofStatus(unproven, downOnStable, firstBlock, height, paymentsWereStopped);
    }
}
