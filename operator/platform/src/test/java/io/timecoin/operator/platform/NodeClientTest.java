package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.timecoin.operator.rollout.network.Health;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeClientTest {
    @Test
    void aStartingNodeIsQuotedUpToALimit() throws IOException {
        assertThat(after503("{\"starting\":\"35 % of the rebuild\"}"))
                .isEqualTo(new Health.Starting("35 % of the rebuild"));
        assertThat(after503("{\"starting\":\"\\u001b" + "x".repeat(5_000) + "\"}"))
                .isEqualTo(new Health.Starting(" " + "x".repeat(299)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"error\":\"the event loop is busy\"}", "{\"starting\":1}", "<html>"})
    void anyOther503IsASlowNode(String body) throws IOException {
        assertThat(after503(body)).isEqualTo(new Health.Unreachable("GET /status answers HTTP 503", true));
    }

    private static Health after503(String body) throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext(
                "/status",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(503, 0);
                        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                });
        node.start();
        try (NodeClient client = new NodeClient(Clock.systemUTC())) {
            URI rpc = URI.create("http://127.0.0.1:" + node.getAddress().getPort());
            return client.healthForGates(rpc, "1", Duration.ofMinutes(1));
        } finally {
            node.stop(0);
        }
    }
}
