package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.util.Set;

/**
 * Tells whether the informers behind a {@link ClusterView} still run. When the operator stops, the SDK empties them
 * while reconciles are running. It then interrupts those, which makes their requests fail. What such a reconcile sees
 * says nothing about the network.
 *
 * @param namespace that of the reconciled network
 */
public record Informers(Context<StoredNetwork> context, String namespace) {
    /** Whether every kind has a filled cache. An informer that is reconnecting keeps its cache, and counts. */
    public boolean areRunning() {
        return ClusterView.KINDS.stream().allMatch(this::isRunning);
    }

    /**
     * Ends the reconcile unless {@link #areRunning}.
     *
     * @throws IllegalStateException if an informer has stopped
     */
    public void requireRunning() {
        if (!areRunning()) {
            throw new IllegalStateException("the operator has stopped watching namespace " + namespace);
        }
    }

    /**
     * Takes the snapshot of a network's objects. An informer may stop or start meanwhile, so they are checked before
     * and after.
     *
     * @throws IllegalStateException if a cache may have been empty
     */
    public ClusterView view(TimeNetwork network) {
        requireRunning();
        ClusterView view = new ClusterView(network, context);
        requireRunning();
        return view;
    }

    private boolean isRunning(Class<? extends HasMetadata> kind) {
        Set<String> covering = Set.of(namespace, Constants.WATCH_ALL_NAMESPACES);
        return context.eventSourceRetriever().getEventSourcesFor(kind).stream()
                .flatMap(source -> ((InformerEventSource<?, ?>) source).informerHealthIndicators().values().stream())
                .anyMatch(informer ->
                        covering.contains(informer.getTargetNamespace())
                                && informer.isRunning()
                                && informer.hasSynced());
    }
}
