package io.timecoin.operator.controller;

import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the process when it loses the Lease, because the SDK would keep reconciling beside the next leader. */
@Singleton
final class LeaseLoss {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseLoss.class);

    private volatile boolean isReleasing;

    LeaderCallbacks callbacks() {
        return new LeaderCallbacks(() -> {}, this::stoppedLeading, _ -> {});
    }

    /** Announces an orderly shutdown, which gives the Lease up. */
    void expectRelease() {
        isReleasing = true;
    }

    private void stoppedLeading() {
        if (!isReleasing) {
            LOG.error("the Lease is lost, so the operator exits");
            // An orderly exit would deadlock: it stops the elector, whose lock this thread holds.
            Runtime.getRuntime().halt(1);
        }
    }
}
