package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;

/** Decides what a {@code spec.chain.firstRuleSet} means for a network that already has a genesis. */
public final class FirstRuleSet {
    private FirstRuleSet() {}

    /** Whether the spec names another rule set than the genesis. */
    public static boolean differs(ChainSpec chain, Genesis genesis) {
        return chain.firstRuleSet() != null && chain.firstRuleSet() != genesis.rules().number();
    }

    /**
     * Whether the image refuses the genesis and no node has ever accepted it, so that its author may write it again.
     */
    public static boolean isRefused(TimeNetworkStatus status) {
        return ConditionType.READY.findIn(status).filter(ConditionReason.GENESIS_UNSUPPORTED::matches).isPresent();
    }

    /** Explains why the field has no effect, and what to do. */
    public static String refusal(Genesis genesis) {
        return "spec.chain.firstRuleSet can change only while the image refuses a genesis that this network wrote: set it to %d, as in the genesis, or leave it out"
                .formatted(genesis.rules().number());
    }
}
