package io.timecoin.operator.controller;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.controller.status.EventRecorder;
import io.timecoin.operator.controller.status.IncidentStatus;
import io.timecoin.operator.controller.status.StatusWriter;
import io.timecoin.operator.rollout.status.Kstatus;
import java.time.Instant;

/** Publishes the status of a reconcile that does not get as far as a rollout decision. */
record StatusPublisher(
        TimeNetwork network, StatusWriter status, EventRecorder events, OperatorContext operator) {

    /** Adds an incident to the observed status, and emits an event if the incident is new. */
    void report(Incident incident, TimeNetworkStatus measured) {
        TimeNetworkStatus previous = status.stored();
        Instant now = operator.clock().instant();
        TimeNetworkStatus next =
                IncidentStatus.of(
                        previous, measured, incident, network.getMetadata().getGeneration(), now);
        if (publish(next) && !IncidentStatus.reports(previous, incident)) {
            events.emit(incident.reason().text(), incident.message(), true, now);
        }
    }

    /** Updates the metrics first, since they need no API server. Returns whether the status was written. */
    boolean publish(TimeNetworkStatus edited) {
        TimeNetworkStatus next = withKstatus(edited);
        operator.metrics().export(network, next);
        return StatusWriter.needsUpdate(status.stored(), next, operator.clock().instant())
                && status.store(next);
    }

    /** Recomputes {@code Reconciling} and {@code Stalled} after the controller has edited the conditions. */
    TimeNetworkStatus withKstatus(TimeNetworkStatus edited) {
        return Kstatus.addTo(edited, status.stored(), operator.clock().instant());
    }
}
