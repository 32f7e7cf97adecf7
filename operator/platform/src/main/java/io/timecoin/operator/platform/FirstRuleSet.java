package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides under which rule set a chain begins, and what {@code spec.chain.firstRuleSet} means once it has begun. */
public final class FirstRuleSet {
    /** The tags of the release that reads a genesis with a rule set, and does not know the newest. */
    private static final Pattern PREVIOUS_RELEASE = Pattern.compile("v?1\\.7([._-].*)?");

    private static final RuleSet OF_PREVIOUS_RELEASE = RuleSet.FOURTH;

    private FirstRuleSet() {}

    /**
     * Returns the rule set for a new genesis: that of the spec, or else the newest that the image knows. An image whose
     * tag names no release shows its age by refusing the newest.
     */
    public static RuleSet of(TimeNetworkSpec spec, @Nullable TimeNetworkStatus status) {
        boolean isPrevious =
                PREVIOUS_RELEASE.matcher(Revision.of(spec).version()).matches()
                        || (status != null && isRefused(status));
        return spec.chain().firstRuleSet() == null && isPrevious
                ? OF_PREVIOUS_RELEASE
                : RuleSet.of(spec.chain().firstRuleSetOrDefault()).orElseThrow();
    }

    /** Whether the image refuses this genesis, and a new one would have another rule set. */
    public static boolean isToBeCorrected(TimeNetworkSpec spec, @Nullable TimeNetworkStatus status, Genesis genesis) {
        if (status == null || !isRefused(status) || spec.chain().join() != null) {
            return false;
        }
        return differs(spec.chain(), genesis) || of(spec, status).number() < genesis.rules().number();
    }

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
