package io.timecoin.operator.controller.console;

import static io.timecoin.operator.controller.observe.OptionalReads.unlessForbidden;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the operator's image from its own Pod, because kustomize, Helm or a webhook may have changed it. */
public final class OperatorImageLookup implements Supplier<Optional<String>> {
    /** The container's name in {@code manifests/operator}. */
    private static final String CONTAINER = "operator";

    private final KubernetesClient client;
    private volatile Optional<String> known = Optional.empty();

    public OperatorImageLookup(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the image; empty outside a Pod, or without permission to read the Pod. */
    @Override
    public Optional<String> get() {
        if (known.isEmpty()) {
            known = Optional.ofNullable(System.getenv("HOSTNAME")).flatMap(this::read);
        }
        return known;
    }

    private Optional<String> read(String pod) {
        return unlessForbidden(() ->
                Stream.ofNullable(client.pods().withName(pod).get())
                        .flatMap(own -> own.getSpec().getContainers().stream())
                        .filter(container -> container.getName().equals(CONTAINER))
                        .map(Container::getImage)
                        .findFirst());
    }
}
