package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.network.Masternode;
import java.util.Optional;

/** Applies the admission rule of the genesis, which permanently fixes the tiers that may join and leave. */
public final class AdmissionPolicy {
    private AdmissionPolicy() {}

    /** Explains why a masternode of the spec cannot join, by this rule or for a mistyped address; empty if it can. */
    public static Optional<String> joinRefusal(TimeNetworkSpec spec, Masternode joiner) {
        return refusal(spec.chain(), joiner.tier(), true).or(() -> SpecAddresses.refusal(spec, joiner));
    }

    /** Explains why masternodes of a tier cannot join or leave, and what to do; empty if they can. */
    public static Optional<String> refusal(ChainSpec chain, Tier tier, boolean joins) {
        if (tier == Tier.NONE) {
            return Optional.empty();
        }
        return switch (chain.admissionOrDefault()) {
            case CLOSED ->
                    Optional.of(
                            chain.join() != null
                                    ? "the genesis of the joined chain admits no more masternodes:"
                                            + " these nodes only follow it"
                                    : "masternodes cannot join or leave because spec.chain.admission"
                                            + " is Closed: revert replicas, or create a network with"
                                            + " another admission");
            case COLLATERAL ->
                    joins && tier == Tier.FREE
                            ? Optional.of(
                                    "Free masternodes cannot join because spec.chain.admission is"
                                            + " Collateral: revert replicas, and scale up another"
                                            + " pool")
                            : Optional.empty();
            // A Mainnet spec cannot have a pool of the tier Free.
            case FREE, ENDORSED -> Optional.empty();
        };
    }
}
