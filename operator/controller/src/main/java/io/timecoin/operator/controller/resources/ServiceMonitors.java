package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the ServiceMonitor with which the Prometheus operator scrapes the masternodes. */
public final class ServiceMonitors {
    /** API of the Prometheus operator; a cluster without it has no such kind. */
    public static final String API_VERSION = "monitoring.coreos.com/v1";

    public static final String KIND = "ServiceMonitor";

    private ServiceMonitors() {}

    /** Whether the spec asks for a ServiceMonitor. */
    public static boolean isWanted(TimeNetwork network) {
        return network.getSpec().monitoring().serviceMonitor();
    }

    public static GenericKubernetesResource of(TimeNetwork network) {
        String name = network.getMetadata().getName();
        SortedMap<String, String> labels = new TreeMap<>(network.getSpec().monitoring().labels());
        labels.putAll(Labels.ofNetwork(name));
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(API_VERSION)
                .withKind(KIND)
                .withMetadata(Metadata.owned(network, name, labels))
                .addToAdditionalProperties(
                        "spec",
                        new TreeMap<>(
                                Map.of(
                                        "selector",
                                        Map.of("matchLabels", Labels.ofNetwork(name)),
                                        "endpoints",
                                        List.of(endpoint()))))
                .build();
    }

    private static SortedMap<String, String> endpoint() {
        return new TreeMap<>(Map.of("path", "/metrics", "port", Names.RPC_PORT));
    }
}
