package io.timecoin.operator.controller.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.TestClients;
import io.timecoin.operator.controller.observe.VersionCache;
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

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 0"})
    void aRequestThatCannotBeAnsweredIsExecutedOnce(boolean immutable, int answers)
            throws IOException {
        ConfigMap request =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("testnet-console")
                        .withNamespace("time")
                        .withUid("uid")
                        .withResourceVersion("7")
                        .endMetadata()
                        .withImmutable(immutable)
                        .withData(Map.of("action", "resume", "generation", "1"))
                        .build();
        TimeNetwork network = new KubernetesSerialization().unmarshal(NETWORK, TimeNetwork.class);
        HttpServer server = apiServer();
        Config config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .build();
        try (KubernetesClient client = TestClients.builder(config).build()) {
            ConsoleRequests requests = new ConsoleRequests(network, client, new VersionCache<>());
            for (int reconcile = 0; reconcile < 3; reconcile++) {
                assertThat(requests.processPending(Optional.of(request), Instant.EPOCH)).isFalse();
            }
        } finally {
            server.stop(0);
        }

        assertThat(writes).filteredOn(path -> path.contains("/timenetworks/")).hasSize(1);
        assertThat(writes).filteredOn(path -> path.endsWith("/events")).hasSize(1);
        assertThat(writes).filteredOn(path -> path.contains("/configmaps/")).hasSize(answers);
    }

    /** Starts an API server that accepts only changes to the network, and records every write. */
    private HttpServer apiServer() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String path = exchange.getRequestURI().getPath();
                        if (!exchange.getRequestMethod().equals("GET")) {
                            writes.add(path);
                        }
                        exchange.getRequestBody().readAllBytes();
                        boolean isNetwork = path.contains("/timenetworks/");
                        byte[] body = (isNetwork ? NETWORK : "{}").getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(isNetwork ? 200 : 403, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        return server;
    }
}
