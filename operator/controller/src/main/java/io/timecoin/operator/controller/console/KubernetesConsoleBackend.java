package io.timecoin.operator.controller.console;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.timecoin.api.NodeAccess;
import io.timecoin.console.network.ChangeRequest;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.WatchedNetwork;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.observe.NodeAddresses;
import io.timecoin.operator.controller.resources.Ports;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.NetworkEvents;
import io.timecoin.operator.platform.kubernetes.NetworkReading;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives the console access to a network on Kubernetes, with the permissions of {@link ConsoleObjects#role}. */
public record KubernetesConsoleBackend(KubernetesClient client, String namespace, Names names)
        implements WatchedNetwork {
    /** Longer than the longest reconcile, which may be in progress when a request arrives. */
    private static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns the key that authorizes the console's actions. */
    String key() {
        return SecretEntries.find(credentials(), Names.CONSOLE_KEY_ENTRY).orElseThrow();
    }

    private Secret credentials() {
        return client.secrets().inNamespace(namespace).withName(names.console()).require();
    }

    private NetworkReading read() {
        return client.resources(StoredNetwork.class).inNamespace(namespace).withName(names.network()).require().read();
    }

    /** Reads the network. An unreadable field is omitted; the status names it. */
    @Override
    public TimeNetwork resource() {
        NetworkReading reading = read();
        if (!reading.hasSpec()) {
            throw new IllegalStateException(reading.problem().orElseThrow());
        }
        return reading.network();
    }

    @Override
    public List<String> events() {
        return new NetworkEvents(client, namespace, names.network()).lines();
    }

    @Override
    public SortedMap<String, NodeAccess> nodes() {
        int port = Ports.of(resource().getSpec().chain().network()).rpc();
        List<Pod> pods =
                client.pods()
                        .inNamespace(namespace)
                        .withLabels(Labels.selectingPods(names.network()))
                        .list()
                        .getItems();
        Secret credentials = credentials();
        SortedMap<String, NodeAccess> nodes = new TreeMap<>();
        for (String entry : credentials.getData().keySet()) {
            if (!entry.equals(Names.CONSOLE_KEY_ENTRY)) {
                nodes.put(
                        entry,
                        new NodeAccess(address(names.pod(entry), pods, port), SecretEntries.find(credentials, entry)));
            }
        }
        return nodes;
    }

    /** Prefers the Pod's IP to its DNS name, for which the JVM may have cached the previous Pod's address. */
    private URI address(String name, List<Pod> pods, int port) {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst()
                .flatMap(pod -> NodeAddresses.ofPods().of(pod, port))
                .orElseGet(() ->
                        URI.create("http://%s.%s.%s.svc:%d".formatted(name, names.peerService(), namespace, port)));
    }

    /** A cluster restarts a Pod that was stopped. */
    @Override
    public List<String> stopped() {
        return List.of();
    }

    @Override
    public String commandOptions() {
        return " -n %s --on current --namespace %s".formatted(names.network(), namespace);
    }

    /** Returns once the operator has changed the spec. */
    @Override
    public void change(ChangeRequest change) throws InterruptedIOException, RefusedException {
        NetworkReading reading = read();
        Optional<String> problem = reading.problem();
        if (problem.isPresent()) {
            throw new RefusedException(problem.get());
        }
        ConsoleRequest request = ConsoleRequest.of(change, reading.network().getMetadata().getGeneration());
        try {
            requests().patch(PatchContext.of(PatchType.JSON_MERGE), request.submitPatch());
            String outcome = awaitOutcome(request);
            if (!outcome.equals(ConsoleRequest.DONE)) {
                throw new RefusedException(outcome);
            }
        } catch (KubernetesClientException e) {
            throw new RefusedException("the API server rejected the request: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the console is shutting down");
        }
    }

    /** A request that times out is withdrawn, or an operator that returns hours later would carry it out. */
    private String awaitOutcome(ConsoleRequest request) throws InterruptedException {
        long deadline = System.nanoTime() + OPERATOR_TIMEOUT.toNanos();
        while (true) {
            ConfigMap live = requests().require();
            Optional<String> outcome = request.outcomeIn(live);
            if (outcome.isPresent()) {
                return outcome.get();
            }
            if (System.nanoTime() - deadline > 0) {
                String withdrawn =
                        "the operator did not answer within %d s: check that it runs, and ask again"
                                .formatted(OPERATOR_TIMEOUT.toSeconds());
                requests()
                        .patch(PatchContext.of(PatchType.JSON_MERGE), ConsoleRequest.completionPatch(live, withdrawn));
                return withdrawn;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private Resource<ConfigMap> requests() {
        return client.configMaps().inNamespace(namespace).withName(names.console());
    }
}
