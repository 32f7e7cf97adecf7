package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a node's container, with its ports, probes and resources. */
public final class NodeContainer {
    /** The termination message policy with which a failed container's status has the end of its log. */
    public static final String QUOTE_LOG = "FallbackToLogsOnError";

    /** Ten minutes to open a large database; only then may liveness restart it. */
    private static final int STARTUP_FAILURES = 300;

    private static final int STARTUP_PERIOD_SECONDS = 2;

    /** Restart after the event loop has been unresponsive for a minute. Syncing does not fail the probe. */
    private static final int LIVENESS_FAILURES = 6;

    private static final int LIVENESS_PERIOD_SECONDS = 10;

    /** Short, since a wave waits for it. */
    private static final int READINESS_PERIOD_SECONDS = 2;

    private static final int PROBE_TIMEOUT_SECONDS = 2;

    /** A node is about 110 MB resident; the rest is room for the page cache and a large sync. */
    private static final SortedMap<String, Quantity> REQUESTS =
            Collections.unmodifiableSortedMap(
                    new TreeMap<>(Map.of("cpu", new Quantity("100m"), "memory", new Quantity("192Mi"))));

    private static final Map<String, Quantity> LIMITS = Map.of("memory", new Quantity("384Mi"));

    /** The heap gets 160 of every 384 MB of the limit (jvm.options); the rest is for database, code and buffers. */
    private static final long HEAP_SHARE = 160;

    private static final long LIMIT_SHARE = 384;
    private static final long MEGABYTE = 1 << 20;

    private NodeContainer() {}

    static Container of(TimeNetwork network, MasternodePool pool) {
        Ports ports = Ports.of(network.getSpec().chain().network());
        return new ContainerBuilder()
                .withName(Names.CONTAINER)
                .withImage(network.getSpec().image())
                .withImagePullPolicy(TimeNetworkCodec.text(network.getSpec().imagePullPolicy()))
                .withEnv(NodeEnvironment.of(network, pool))
                .withEnvFrom(pool.envFrom())
                .addNewPort()
                .withName(Ports.P2P)
                .withContainerPort(ports.p2p())
                .withProtocol("TCP")
                .endPort()
                .addNewPort()
                .withName(Names.RPC_PORT)
                .withContainerPort(ports.rpc())
                .withProtocol("TCP")
                .endPort()
                .withResources(resources(pool))
                // A rollback deletes the Pod with its log, so the status must quote the error
                // before.
                .withTerminationMessagePolicy(QUOTE_LOG)
                .withSecurityContext(restrictedSecurityContext().withReadOnlyRootFilesystem(true).build())
                .withStartupProbe(probe("/health/live", STARTUP_PERIOD_SECONDS, STARTUP_FAILURES))
                .withLivenessProbe(probe("/health/live", LIVENESS_PERIOD_SECONDS, LIVENESS_FAILURES))
                .withReadinessProbe(probe("/health/ready", READINESS_PERIOD_SECONDS, 2))
                .withVolumeMounts(
                        PodTemplate.mounts().entrySet().stream()
                                .map(mount -> mount(mount.getKey(), mount.getValue()))
                                .toList())
                .addAllToVolumeMounts(RpcVolumes.mounts(network))
                .addAllToVolumeMounts(pool.volumeMounts())
                .build();
    }

    /**
     * Returns the variable that scales the heap to the pool's memory limit; it overrides any image's flags. A pool
     * without a limit uses the image's default.
     */
    static Map<String, String> heap(MasternodePool pool) {
        return Optional.ofNullable(pool.resources().getLimits().get("memory"))
                .map(limit -> Quantity.getAmountInBytes(limit).longValue())
                .map(bytes -> "-Xmx%dm".formatted(bytes * HEAP_SHARE / LIMIT_SHARE / MEGABYTE))
                .map(flag -> Map.of("_JAVA_OPTIONS", flag))
                .orElse(Map.of());
    }

    /** Returns the resources of a pool's nodes: its own, or the defaults. */
    public static ResourceRequirements resources(MasternodePool pool) {
        ResourceRequirements wanted = pool.resources();
        boolean empty = wanted.getRequests().isEmpty() && wanted.getLimits().isEmpty();
        return empty ? new ResourceRequirementsBuilder().withRequests(REQUESTS).withLimits(LIMITS).build() : wanted;
    }

    /** Lowers the requests to those of an idle node, so that a short command fits on a host beside a masternode. */
    public static ResourceRequirements withSmallRequests(ResourceRequirements resources) {
        SortedMap<String, Quantity> requests = new TreeMap<>(resources.getLimits());
        requests.putAll(resources.getRequests());
        requests.replaceAll((name, wanted) -> Collections.min(List.of(wanted, REQUESTS.getOrDefault(name, wanted))));
        return new ResourceRequirementsBuilder(resources).withRequests(requests).build();
    }

    /** Returns the container security context that the restricted Pod Security Standard requires. */
    public static SecurityContextBuilder restrictedSecurityContext() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities();
    }

    private static Probe probe(String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withPort(new IntOrString(Names.RPC_PORT))
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(PROBE_TIMEOUT_SECONDS)
                .withFailureThreshold(failures)
                .build();
    }

    /** A subPath mount is never updated, so it is used only for the immutable settings file. */
    static VolumeMount mount(String volume, String path) {
        boolean file = path.endsWith(".yaml");
        return new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(path)
                .withSubPath(file ? ConfigMaps.SETTINGS_FILE : null)
                .withReadOnly(path.startsWith("/etc/") ? true : null)
                .build();
    }
}
