package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;

/** Reads the Kubernetes events of a network that the cluster still retains. */
public record NetworkEvents(KubernetesClient client, String namespace, String name) {
    /** Lines {@code <time> <reason>: <message>}, the oldest first. */
    public List<String> lines() {
        return client
                .v1()
                .events()
                .inNamespace(namespace)
                .withField("involvedObject.kind", "TimeNetwork")
                .withField("involvedObject.name", name)
                .list()
                .getItems()
                .stream()
                .sorted(Comparator.comparing(Event::getLastTimestamp).thenComparingLong(NetworkEvents::resourceVersion))
                .map(event -> "%s %s: %s".formatted(event.getLastTimestamp(), event.getReason(), event.getMessage()))
                .toList();
    }

    /** Timestamps have whole seconds, so the resource version orders the events within one second. */
    private static long resourceVersion(Event event) {
        return Long.parseLong(event.getMetadata().getResourceVersion());
    }
}
