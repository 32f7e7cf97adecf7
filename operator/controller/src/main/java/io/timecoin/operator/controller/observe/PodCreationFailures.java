package io.timecoin.operator.controller.observe;

import static io.timecoin.operator.controller.observe.OptionalReads.unlessForbidden;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.Optional;

/**
 * Finds out why a StatefulSet or Job has no Pod. Kubernetes reports a rejection by a quota or policy only as an event,
 * so without permission to read events nothing is found.
 */
public record PodCreationFailures(KubernetesClient client) {
    /** Returns the message of the owner's latest FailedCreate event. */
    public Optional<String> of(HasMetadata owner) {
        return unlessForbidden(() ->
                client
                        .v1()
                        .events()
                        .inNamespace(owner.getMetadata().getNamespace())
                        .withField("involvedObject.uid", owner.getMetadata().getUid())
                        .withField("reason", "FailedCreate")
                        .list()
                        .getItems()
                        .stream()
                        .max(Comparator.comparing(PodCreationFailures::time))
                        .map(Event::getMessage));
    }

    private static String time(Event event) {
        return Optional.ofNullable(event.getLastTimestamp()).orElse(event.getMetadata().getCreationTimestamp());
    }
}
