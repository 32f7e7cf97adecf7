package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the placeholder address of {@code mainnet.yaml}, whose key nobody has. The CRD cannot refuse it as a reward
 * address: the field is immutable, so networks that already have it could no longer be edited.
 */
public final class PlaceholderAddress {
    private static final String MARK = "ChangeThisToYourAddress";

    private PlaceholderAddress() {}

    /** Describes each use of the placeholder among the addresses that a new genesis would pay. */
    static List<String> faults(TimeNetworkSpec spec) {
        List<String> faults = new ArrayList<>();
        List<String> pools = rewardedPools(spec);
        if (!pools.isEmpty()) {
            faults.add(describe(pools) + ": set it to an address of your own wallet");
        }
        if (spec.chain().allocations().stream().anyMatch(one -> matches(one.address()))) {
            faults.add(
                    "chain.allocations pays the example's placeholder, whose key nobody has: set it to an address of your own wallet");
        }
        return faults;
    }

    /** Returns the warning for an existing network whose rewards go to the placeholder. */
    public static Optional<ConditionResult> warning(TimeNetworkSpec spec) {
        return Optional.of(rewardedPools(spec))
                .filter(pools -> !pools.isEmpty())
                .map(pools ->
                        ConditionResult.no(
                                ConditionType.REWARDS_SPENDABLE,
                                ConditionReason.PLACEHOLDER_ADDRESS,
                                describe(pools)
                                        + ", so these rewards are lost: replace such a pool with one that has your own address, or create the network again if it has no coins for the collateral"));
    }

    private static List<String> rewardedPools(TimeNetworkSpec spec) {
        return spec.masternodes().stream()
                .filter(pool -> pool.replicas() > 0 && matches(pool.rewardAddress()))
                .map(MasternodePool::name)
                .toList();
    }

    private static String describe(List<String> pools) {
        return "rewardAddress of %s is the example's placeholder, whose key nobody has"
                .formatted(String.join(", ", pools));
    }

    private static boolean matches(@Nullable String address) {
        return address != null && address.contains(MARK);
    }
}
