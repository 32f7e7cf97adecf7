package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.controller.status.EventRecorder;
import io.timecoin.operator.controller.status.IncidentStatus;
import io.timecoin.operator.controller.status.StatusWriter;
import io.timecoin.operator.platform.MaskedStatus;
import io.timecoin.operator.platform.SpecSecrets;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.Kstatus;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Publishes the outcome of a reconcile: the status, and its events and metrics. */
record StatusPublisher(TimeNetwork network, StatusWriter status, EventRecorder events, OperatorContext operator) {
    /** An error may quote a whole object, and has to fit into a condition and an event. In characters. */
    private static final int MAX_ERROR = 600;

    static StatusPublisher of(TimeNetwork network, Context<StoredNetwork> context, OperatorContext operator) {
        return new StatusPublisher(
                network, new StatusWriter(network, context), new EventRecorder(context.getClient(), network), operator);
    }

    /**
     * Stores a decision, and then emits its events. An earlier incident stays in the status until {@link
     * #clearIncident}.
     *
     * @param auxiliary the controller's own conditions, which the decision's status includes
     * @return false on a conflict, which voids the decision
     */
    boolean store(Decision decision, List<ConditionResult> auxiliary) {
        Instant now = operator.clock().instant();
        TimeNetworkStatus previous = status.stored();
        TimeNetworkStatus shown =
                withoutSecrets(
                        IncidentStatus.hasIncident(previous)
                                ? withKstatus(IncidentStatus.carryOver(previous, decision.status()))
                                : decision.status());
        operator.metrics().export(network, shown);
        boolean needsWrite = !decision.isQuiet() || StatusWriter.needsUpdate(previous, shown, now);
        if (needsWrite && !status.store(shown)) {
            return false;
        }
        operator.metrics().record(network, previous, decision, now);
        decision.events().forEach(event -> events.emit(event, now));
        for (ConditionResult result : auxiliary) {
            boolean isWarning = AuxiliaryResources.needsManualAction(result);
            boolean isNews = isWarning || result.reason() == ConditionReason.VOLUMES_GROWING;
            if (isNews && result.isNewIn(previous)) {
                events.emit(result.reason().text(), result.message(), isWarning, now);
            }
        }
        return true;
    }

    /** Clears an earlier incident once a reconcile has completed. Returns false on a conflict. */
    boolean clearIncident(TimeNetworkStatus next) {
        return !IncidentStatus.hasIncident(status.stored()) || status.store(withoutSecrets(next));
    }

    /** Publishes the progress of a restore from a backup. */
    void reportRestore(String progress) {
        Long generation = network.getMetadata().getGeneration();
        Condition restoring =
                ConditionResult.no(ConditionType.READY, ConditionReason.RESTORING, progress)
                        .condition(status.stored(), generation, operator.clock().instant());
        publish(
                TimeNetworkStatus.builder()
                        .observedGeneration(generation)
                        .phase(Phase.PENDING)
                        .conditions(List.of(restoring))
                        .build());
    }

    /** Adds an incident to the observed status, and emits an event if the incident is new. */
    void report(Incident incident, TimeNetworkStatus measured) {
        TimeNetworkStatus previous = status.stored();
        Instant now = operator.clock().instant();
        TimeNetworkStatus next =
                IncidentStatus.of(previous, measured, incident, network.getMetadata().getGeneration(), now);
        if (publish(next) && !IncidentStatus.reports(previous, incident)) {
            events.emit(incident.reason().text(), incident.message(), true, now);
        }
    }

    /**
     * Adds an error to the stored status, and emits an event for the first of a series. A conflict only means that a
     * cache was behind.
     */
    void reportFailure(RuntimeException error) {
        if (error instanceof KubernetesClientException refusal
                && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT) {
            return;
        }
        String cause = error.toString();
        Incident failure =
                new Incident(
                        ConditionReason.RECONCILE_FAILED,
                        "the reconcile failed, and is retried: %s; if this lasts, see the operator's log"
                                .formatted(cause.substring(0, Math.min(cause.length(), MAX_ERROR))));
        TimeNetworkStatus previous = status.stored();
        Instant now = operator.clock().instant();
        boolean isNew = failure.toCondition(ConditionType.DEGRADED).isNewIn(previous);
        try {
            isNew &= publish(IncidentStatus.ofFailure(previous, failure, network.getMetadata().getGeneration(), now));
        } finally {
            // The error may be that the status cannot be written.
            if (isNew) {
                events.emit(failure.reason().text(), failure.message(), true, now);
            }
        }
    }

    /** Updates the metrics first, since they need no API server. Returns whether the status was written. */
    boolean publish(TimeNetworkStatus edited) {
        TimeNetworkStatus next = withoutSecrets(withKstatus(edited));
        operator.metrics().export(network, next);
        return StatusWriter.needsUpdate(status.stored(), next, operator.clock().instant()) && status.store(next);
    }

    /** Adds the controller's own conditions to the status of the rollout core. */
    TimeNetworkStatus withConditions(TimeNetworkStatus decided, List<ConditionResult> auxiliary, Instant now) {
        List<Condition> conditions = new ArrayList<>(decided.conditions());
        Long generation = network.getMetadata().getGeneration();
        auxiliary.forEach(result -> conditions.add(result.condition(status.stored(), generation, now)));
        return withKstatus(decided.toBuilder().conditions(conditions).build());
    }

    /** Recomputes {@code Reconciling} and {@code Stalled} after the controller has edited the conditions. */
    private TimeNetworkStatus withKstatus(TimeNetworkStatus edited) {
        return Kstatus.addTo(edited, status.stored(), operator.clock().instant());
    }

    private TimeNetworkStatus withoutSecrets(TimeNetworkStatus decided) {
        return MaskedStatus.of(decided, SpecSecrets.of(network));
    }
}
