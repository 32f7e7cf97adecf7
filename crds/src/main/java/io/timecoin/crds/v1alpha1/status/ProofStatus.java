package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a rollout has yet to prove about its change, and the facts that it needs to judge that. Its JSON always has a
 * field, because a server-side apply that removes the last one leaves a null, which the API server refuses.
 */
@ApiBlock
public record ProofStatus(
        @JsonPropertyDescription(
                        "Masternodes that were given the change, and have yet to pass the gates while live or to show a signed block. Waves count such voters as down.")
                List<String> unproven,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Masternodes that were down when the rollout began, and have not been live on the stable revision since. A rollback does not wait for them.")
                List<String> downOnStable,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Height at which a voter with the change was first seen to have signed a block. That block counts towards minAdvance in the final gate.")
                @Nullable Long firstBlock,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Height at which each masternode was seated during the rollout. Only its signature of a later block proves the change.")
                Map<String, Long> seatedAt,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. True if masternodes answered when the rollout began, and none of them approved payments.")
                boolean paymentsWereStopped) {

    /** The proof of a rollout that has restarted no masternode. */
    public static final ProofStatus NONE = new ProofStatus(List.of(), List.of(), null, Map.of(), false);

    public ProofStatus {
        unproven = unproven == null ? List.of() : List.copyOf(unproven);
        downOnStable = downOnStable == null ? List.of() : List.copyOf(downOnStable);
        seatedAt = seatedAt == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(seatedAt));
    }

    public ProofStatus withUnproven(List<String> names) {
        return new ProofStatus(names, downOnStable, firstBlock, seatedAt, paymentsWereStopped);
    }

    public ProofStatus withDownOnStable(List<String> names) {
        return new ProofStatus(unproven, names, firstBlock, seatedAt, paymentsWereStopped);
    }

    public ProofStatus withFirstBlock(long height) {
        return new ProofStatus(unproven, downOnStable, height, seatedAt, paymentsWereStopped);
    }

    public ProofStatus withSeatedAt(Map<String, Long> heights) {
        return new ProofStatus(unproven, downOnStable, firstBlock, heights, paymentsWereStopped);
    }
}
