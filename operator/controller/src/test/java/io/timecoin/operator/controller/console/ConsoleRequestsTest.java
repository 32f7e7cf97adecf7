package io.timecoin.operator.controller.console;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.TestClients;
import io.timecoin.operator.controller.observe.VersionCache;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleRequestsTest {
    private static final String NETWORK =
            """
            {"apiVersion": "time-coin.io/v1alpha1", "kind": "TimeNetwork",
             "metadata": {"name": "testnet", "namespace": "time", "generation": 1},
             "spec": {"image": "time-node:1.0.0", "console": {"enabled": true},
                      "chain": {"network": "Testnet"},
                      "masternodes": [{"name": "gold", "tier": "Gold", "replicas": 4}]}}
            """;

    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final List<String> patches = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 0"})
    void unanswerableRequestIsExecutedOnce(boolean immutable, int answers) throws IOException {
        reconcileThrice(network(), request("resume", immutable));

        assertThat(writes).filteredOn(path -> path.contains("/timenetworks/")).hasSize(1);
        assertThat(writes).filteredOn(path -> path.endsWith("/events")).hasSize(1);
        assertThat(writes).filteredOn(path -> path.contains("/configmaps/")).hasSize(answers);
    }

    @ParameterizedTest
    @CsvSource({"time-node:0.9.0, true", "time-node:1.0.0, false"})
    void aRollbackAbortsAndRevertsOnlyAChangeOfTheImageInOnePatch(String stableImage, boolean isOnlyChange)
            throws IOException {
        TimeNetwork network = network();
        String revision = Revision.of(network.getSpec()).id();
        String stable = isOnlyChange ? Revision.of(network.getSpec(), stableImage).id() : "other";
        network.setStatus(
                TimeNetworkStatus.builder()
                        .stable(new StableRevision(stable, stableImage, Map.of()))
                        .rollout(
                                RolloutStatus.builder(revision, "time-node:1.0.0", RolloutStep.UPGRADING, Instant.EPOCH)
                                        .build())
                        .build());

        reconcileThrice(network, request("roll-back", true));

        assertThat(patches).singleElement().asString().contains(AbortAnnotation.ANNOTATION, revision);
        assertThat(patches.getFirst().contains("/spec/image")).isEqualTo(isOnlyChange);
    }

    private static TimeNetwork network() {
        return KUBERNETES.unmarshal(NETWORK, TimeNetwork.class);
    }

    private static ConfigMap request(String action, boolean immutable) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("testnet-console")
                .withNamespace("time")
                .withUid("uid")
                .withResourceVersion("7")
                .endMetadata()
                .withImmutable(immutable)
                .withData(Map.of("action", action, "generation", "1"))
                .build();
    }

    private void reconcileThrice(TimeNetwork network, ConfigMap request) throws IOException {
        HttpServer server = apiServer();
        Config config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        // On a busy machine, the first request outlasts the default.
                        .withRequestTimeout(120_000)
                        .build();
        try (KubernetesClient client = TestClients.builder(config).build()) {
            ConsoleRequests requests = new ConsoleRequests(network, client, new VersionCache<>());
            for (int reconcile = 0; reconcile < 3; reconcile++) {
                assertThat(requests.processPending(Optional.of(request), Instant.EPOCH)).isFalse();
            }
        } finally {
            server.stop(0);
        }
    }

    /** Starts an API server that accepts only changes to the network, and records every write. */
    private HttpServer apiServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String path = exchange.getRequestURI().getPath();
                        if (!exchange.getRequestMethod().equals("GET")) {
                            writes.add(path);
                        }
                        byte[] sent = exchange.getRequestBody().readAllBytes();
                        boolean isNetwork = path.contains("/timenetworks/");
                        if (isNetwork && sent.length > 0) {
                            patches.add(new String(sent, StandardCharsets.UTF_8));
                        }
                        byte[] body = (isNetwork ? NETWORK : "{}").getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(isNetwork ? 200 : 403, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        return server;
    }
}
