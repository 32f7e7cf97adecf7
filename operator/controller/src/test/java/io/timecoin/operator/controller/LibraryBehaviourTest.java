package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks what the operator's workarounds assume of the client and the SDK, so that an upgrade shows which can go. */
class LibraryBehaviourTest {
    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final HttpServer server;
    private final KubernetesClient client;

    LibraryBehaviourTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    paths.add(exchange.getRequestURI().getRawPath());
                    exchange.sendResponseHeaders(statuses.isEmpty() ? 404 : statuses.remove(), -1);
                    exchange.close();
                });
        server.start();
        Config config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withNamespace("team")
                        .build();
        client = new KubernetesClientBuilder().withConfig(config).build();
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    /** The API server answers an unknown field in a server-side apply with 500. */
    @Test
    void theClientRetriesAnInternalError() {
        statuses.addAll(List.of(500, 500, 403));

        assertThatThrownBy(() -> client.configMaps().withName("settings").get())
                .isInstanceOf(KubernetesClientException.class);

        assertThat(paths).hasSize(3);
    }

    @Test
    void theClientDoesNotEscapeAName() {
        assertThat(client.configMaps().withName("a/b").get()).isNull();

        assertThat(paths).containsExactly("/api/v1/namespaces/team/configmaps/a/b");
    }

    @Test
    void theSdkDoesNotExitWhenItStopsLeading() {
        assertThat(
                        LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration("lease")
                                .build()
                                .isExitOnStopLeading())
                .isFalse();
    }
}
