package io.timecoin.operator.controller.status;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations.Options;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.observe.Informers;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes a network's status, with optimistic locking. */
public final class StatusWriter {
    /** Minimum interval between status writes that report nothing but chain progress. */
    private static final Duration QUIET_INTERVAL = Duration.ofSeconds(20);

    private ObjectMeta metadata;
    private Optional<TimeNetworkStatus> stored;
    private final Context<StoredNetwork> context;

    public StatusWriter(TimeNetwork network, Context<StoredNetwork> context) {
        this.metadata = network.getMetadata();
        this.stored = Optional.ofNullable(network.getStatus());
        this.context = context;
    }

    /** Returns the status as it was read, or as this writer last stored it. */
    public TimeNetworkStatus stored() {
        return stored.orElseGet(() -> TimeNetworkStatus.builder().build());
    }

    /**
     * Stores the status, if the network is still at the resource version that was read.
     *
     * @return false on a conflict, or if the network was deleted; decisions based on the old status are then void
     * @throws IllegalStateException if the operator has stopped watching the network, so that its observations are void
     */
    public boolean store(TimeNetworkStatus status) {
        new Informers(context, metadata.getNamespace()).requireRunning();
        StoredNetwork patch =
                StoredNetwork.withStatus(
                        new ObjectMetaBuilder()
                                .withName(metadata.getName())
                                .withNamespace(metadata.getNamespace())
                                .withResourceVersion(metadata.getResourceVersion())
                                .build(),
                        status);
        try {
            StoredNetwork written =
                    context.resourceOperations().serverSideApplyPrimaryStatus(patch, Options.cacheOnly());
            metadata = written.getMetadata();
            stored = written.readStatus();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Whether more than chain progress has changed, or the stored progress is outdated. */
    public static boolean needsUpdate(TimeNetworkStatus previous, TimeNetworkStatus next, Instant now) {
        if (next.equals(previous)) {
            return false;
        }
        if (!withoutChain(next).equals(withoutChain(previous)) || !isSteady(next)) {
            return true;
        }
        return Optional.ofNullable(previous.chain())
                .map(ChainStatus::advancedAt)
                .filter(stored -> stored.plus(QUIET_INTERVAL).isAfter(now))
                .isEmpty();
    }

    /** Whether the chain has its quorum and no rollout is in progress. */
    public static boolean isSteady(TimeNetworkStatus status) {
        return status.chain() != null
                && status.chain().quorumLostSince() == null
                && (status.rollout() == null || status.rollout().completedAt() != null);
    }

    private static TimeNetworkStatus withoutChain(TimeNetworkStatus status) {
        return status.toBuilder().chain(null).members(List.of()).build();
    }
}
