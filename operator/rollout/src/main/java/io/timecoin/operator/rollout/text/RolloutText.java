package io.timecoin.operator.rollout.text;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import java.util.List;
import java.util.Objects;

/** Says what a rollout changes, so that a message does not blame an image that stayed the same. */
public final class RolloutText {
    private static final String IMAGE = "image";

    private RolloutText() {}

    /** Names the change, such as {@code time-node:1.8.1} or {@code the change of masternodes[free].resources}. */
    public static String change(RolloutStatus rollout) {
        List<String> others = rollout.changes().stream().filter(path -> !path.equals(IMAGE)).toList();
        if (others.isEmpty()) {
            return rollout.image();
        }
        String fields = "the change of " + MessageText.abbreviate(others);
        return rollout.changes().contains(IMAGE) ? rollout.image() + " with " + fields : fields;
    }

    /** Names the change, and why it was given up. */
    public static String failure(RolloutStatus rollout) {
        String cause = Objects.requireNonNullElse(rollout.failure(), "");
        return change(rollout) + (rollout.abortedAt() == null ? " failed: " : " was ") + cause;
    }

    /** Counts some of a network's nodes. They are called masternodes unless the network has only full nodes. */
    public static String nodes(TimeNetworkSpec spec, int count) {
        boolean onlyFollows = spec.masternodes().stream().allMatch(pool -> pool.tier() == Tier.NONE);
        return MessageText.count(count, onlyFollows ? "full node" : "masternode");
    }
}
