package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.store.ChainStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupProgressTest {
    @TempDir private Path directory;
    private int port;

    @BeforeEach
    void findAFreePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    @Test
    void aNodeInALongStepIsLiveButNotReadyAndSaysHowFarItIs() throws Exception {
        AtomicLong nanos = new AtomicLong();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (StartupProgress progress = new StartupProgress(address, Optional::empty, () -> false, nanos::get)) {
            progress.report("the rebuild", 0.25);
            assertThat(answer(request("/health/live"))).startsWith("200 ");
            assertThat(answer(request("/health/ready")))
                    .isEqualTo("503 {\"ready\":false,\"reason\":\"25 % of the rebuild\"}");

            nanos.set(Duration.ofMinutes(1).toNanos());
            progress.report("the rebuild", 0.5);
            assertThat(answer(request("/status")))
                    .startsWith("503 ")
                    .contains(
                            "\"starting\":\"50 % of the rebuild, about 120 s left\"",
                            "\"step\":\"the rebuild\",\"percent\":50");
            assertThat(answer(request("/").POST(HttpRequest.BodyPublishers.ofString("{}"))))
                    .startsWith("503 {\"error\":\"the node is starting: 50 %");
        }
    }

    @Test
    void aStopEndsARebuildAndTheNextStartFinishesItAndTakesOverThePort() throws Exception {
        TestNode node = TestNode.network(directory, 1).getFirst();
        Map<String, String> flags = Map.of("rpc.listen", "127.0.0.1:" + port);
        NodeSetup setup = node.setup(flags);
        try (ChainStore store = ChainStore.open(setup.config().dataDir(), setup.identity())) {
            store.resume(setup.genesis());
            store.write(List.of(new Write.Rebuild(1)));
        }

        NodeRunner stopped = new NodeRunner(setup, new SystemClock());
        stopped.requestShutdown(Duration.ofMinutes(10));
        assertThat(stopped.start()).isFalse();

        node.start(flags);
        try {
            assertThat(answer(request("/status"))).startsWith("200 ");
        } finally {
            node.stop();
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private static String answer(HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body().strip();
        }
    }
}
