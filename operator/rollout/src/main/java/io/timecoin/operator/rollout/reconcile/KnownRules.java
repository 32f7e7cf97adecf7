package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Network;
import java.util.Objects;
import java.util.Optional;

/**
 * Remembers in {@code status.history} which rule sets each image knows, so that an image that would halt on the chain
 * is refused before any masternode restarts.
 */
public final class KnownRules {

    private KnownRules() {}

    /** Why the image cannot follow the chain; empty if it can, or if it has not run in this network. */
    public static Optional<String> refusal(TimeNetworkStatus status, String image) {
        int inForce = Optional.ofNullable(status.chain()).map(ChainStatus::rules).map(RulesStatus::inForce).orElse(0);
        return status.history().stream()
                .filter(past -> past.image().equals(image))
                .map(RolloutRecord::rules)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(known -> known < inForce)
                .map(known ->
                        ("%s knows rule sets up to %d and would halt: the chain follows rule set %d."
                                        + " Use a newer image, under another tag")
                                .formatted(image, known, inForce));
    }

    /** Returns the record with the newest rule set that its revision knows, once a node of it answers. */
    static RolloutRecord addTo(RolloutRecord past, Network network) {
        return network.statuses(one -> past.rules() == null && one.runs(past.revision()))
                .map(status -> past.withRules(status.rules().known()))
                .findFirst()
                .orElse(past);
    }
}
