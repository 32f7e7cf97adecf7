package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.Allocation;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.chain.Address;
import io.timecoin.operator.rollout.network.Masternode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the mistyped addresses of a spec. An API server stores them, because a CRD cannot verify a checksum. */
public final class SpecAddresses {
    private SpecAddresses() {}

    /** Describes each invalid address, beginning with the path of its field. */
    public static List<String> problems(TimeNetworkSpec spec) {
        List<String> problems = new ArrayList<>();
        List<Allocation> allocations = spec.chain().allocations();
        for (int i = 0; i < allocations.size(); i++) {
            problem("spec.chain.allocations[" + i + "].address", allocations.get(i).address()).forEach(problems::add);
        }
        for (int i = 0; i < spec.masternodes().size(); i++) {
            problems("spec.masternodes[" + i + "].", spec.masternodes().get(i)).forEach(problems::add);
        }
        return problems;
    }

    /**
     * Explains why the masternodes of a pool cannot be registered, and what to do; empty if its addresses are valid.
     */
    public static Optional<String> refusal(MasternodePool pool) {
        return problems("", pool)
                .findFirst()
                .map(problem ->
                        "pool %s cannot be registered: %s. Nothing was paid. The addresses of a pool cannot change, so remove the pool from the spec, and then add it with the right address"
                                .formatted(pool.name(), problem));
    }

    /** Returns the refusal of this masternode's pool. A node of tier None is never registered, so it has none. */
    public static Optional<String> refusal(TimeNetworkSpec spec, Masternode joiner) {
        return spec.masternodes().stream()
                .filter(pool -> pool.name().equals(joiner.pool()) && pool.tier() != Tier.NONE)
                .findFirst()
                .flatMap(SpecAddresses::refusal);
    }

    private static Stream<String> problems(String prefix, MasternodePool pool) {
        return Stream.concat(
                problem(prefix + "rewardAddress", pool.rewardAddress()),
                problem(prefix + "collateralAddress", pool.collateralAddress()));
    }

    private static Stream<String> problem(String field, @Nullable String address) {
        if (address == null) {
            return Stream.empty();
        }
        try {
            Address.parse(address);
            return Stream.empty();
        } catch (IllegalArgumentException e) {
            return Stream.of("%s: %s is mistyped: %s".formatted(field, address, e.getMessage()));
        }
    }
}
