package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.observe.Informers;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.NetworkReading;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import io.timecoin.operator.rollout.status.ConditionReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's entry point. The Java Operator SDK calls it when a TimeNetwork or one of its objects changes, and
 * again after the delay that it returns. The work itself is in {@link Reconciliation}.
 *
 * <p>If a reconcile throws, the error is shown in the network's status, and the reconcile is retried with exponential
 * backoff of up to 30 seconds. There is no limit on retries, because an outage of the API server can last any time.
 *
 * <p>A reconcile whose {@link Informers} have stopped is abandoned, and reports nothing.
 *
 * <p>No finalizer is needed: owner references delete everything that must go with a network.
 */
@ControllerConfiguration(name = "timenetwork", fieldManager = Applier.FIELD_MANAGER)
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, intervalMultiplier = 2, maxInterval = 30_000)
public class TimeNetworkReconciler implements Reconciler<StoredNetwork> {
    private static final Logger LOG = LoggerFactory.getLogger(TimeNetworkReconciler.class);

    private final OperatorContext operator;
    private final DueReconciles due;

    TimeNetworkReconciler(OperatorContext operator, DueReconciles due) {
        this.operator = operator;
        this.due = due;
    }

    @Override
    public UpdateControl<StoredNetwork> reconcile(StoredNetwork stored, Context<StoredNetwork> context) {
        // A failed reconcile is due again at once, apart from its backoff, and so is one that never returns.
        due.expect(stored, Duration.ZERO);
        Duration delay = run(stored, context);
        due.expect(stored, delay);
        return UpdateControl.<StoredNetwork>noUpdate().rescheduleAfter(delay);
    }

    /** Returns the delay until the next reconcile. */
    private Duration run(StoredNetwork stored, Context<StoredNetwork> context) {
        NetworkReading reading = stored.read();
        StatusPublisher publisher = StatusPublisher.of(reading.network(), context, operator);
        try {
            return reading.hasSpec()
                    ? new Reconciliation(reading, context, operator, publisher).run()
                    : reportWithoutSpec(reading, publisher);
        } catch (RuntimeException e) {
            ObjectMeta network = stored.getMetadata();
            if (!new Informers(context, network.getNamespace()).areRunning()) {
                LOG.info(
                        "the reconcile of {}/{} is abandoned, because the operator is stopping: {}",
                        network.getNamespace(),
                        network.getName(),
                        e.toString());
                return RequeueDelays.INCIDENT;
            }
            try {
                publisher.reportFailure(e);
            } catch (RuntimeException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        } finally {
            removeMetricsIfGone(stored, context);
        }
    }

    /**
     * The SDK reports a deletion without waiting for a running reconcile, which then exports the series again. It
     * updates its cache first, so either that report or this check comes after the last export.
     */
    private void removeMetricsIfGone(StoredNetwork stored, Context<StoredNetwork> context) {
        ObjectMeta network = stored.getMetadata();
        boolean isGone =
                context.getPrimaryCache()
                        .get(ResourceID.fromResource(stored))
                        .filter(cached -> cached.getMetadata().getUid().equals(network.getUid()))
                        .isEmpty();
        if (isGone) {
            operator.metrics().remove(network.getNamespace(), network.getName());
        }
    }

    /**
     * Reports a spec that cannot be parsed. The masternodes cannot be observed without it, so the status keeps its last
     * measurements.
     */
    private static Duration reportWithoutSpec(NetworkReading reading, StatusPublisher publisher) {
        Incident incident = new Incident(ConditionReason.SPEC_UNREADABLE, reading.problem().orElseThrow());
        publisher.report(incident, publisher.status().stored());
        return RequeueDelays.INCIDENT;
    }

    @Override
    public List<EventSource<?, StoredNetwork>> prepareEventSources(EventSourceContext<StoredNetwork> context) {
        due.follow(() -> context.getPrimaryCache().list());
        List<EventSource<?, StoredNetwork>> sources = new ArrayList<>();
        for (Class<? extends HasMetadata> kind : ClusterView.KINDS) {
            sources.add(new InformerEventSource<>(watching(kind), context));
        }
        return sources;
    }

    private static <T extends HasMetadata> InformerEventSourceConfiguration<T> watching(Class<T> kind) {
        return InformerEventSourceConfiguration.from(kind, StoredNetwork.class)
                .withLabelSelector(Labels.MANAGED)
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper(TimeNetworkReconciler::networkOf)
                .build();
    }

    private static Set<ResourceID> networkOf(HasMetadata object) {
        return Labels.find(object, Labels.NETWORK).stream()
                .map(name -> new ResourceID(name, object.getMetadata().getNamespace()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
