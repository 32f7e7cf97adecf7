package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/**
 * Finds out why a StatefulSet or Job has no Pod. Kubernetes reports a rejection by a quota or policy only as an event,
 * so without permission to read events nothing is found.
 */
public record PodCreationFailures(KubernetesClient client) {
    /** Returns the message of the owner's latest FailedCreate event. */
    public Optional<String> of(HasMetadata owner) {
        return new ObjectEvents(client)
                .latest(owner, event -> "FailedCreate".equals(event.getReason()))
                .map(Event::getMessage);
    }
}
