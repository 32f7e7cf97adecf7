package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAccessTest {
    @ParameterizedTest
    @CsvSource({
        "'',            /,           /status,           /ws",
        "/,             /,           /status,           /ws",
        "/node,         /node,       /node/status,      /node/ws",
        "/a/b%20c/,     /a/b%20c/,   /a/b%20c/status,   /a/b%20c/ws",
        "/node/?k=1#x,  /node/?k=1,  /node/status?k=1,  /node/ws?k=1"
    })
    void everyRequestStaysBelowThePathOfTheUrl(String path, String call, String status, String socket)
            throws IOException {
        List<String> requested = new CopyOnWriteArrayList<>();
        HttpServer proxy =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        exchange -> {
                            try (exchange) {
                                requested.add(exchange.getRequestURI().toString());
                                exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
                            }
                        });
        proxy.start();
        URI url = URI.create("http://127.0.0.1:" + proxy.getAddress().getPort() + path);
        NodeAccess node = new NodeAccess(url, Optional.of("cookie"));

        try (RpcClient client = new RpcClient(node)) {
            assertThatThrownBy(() -> client.call("uptime")).hasMessageContaining("HTTP 404");
            assertThatThrownBy(client::status).hasMessageContaining("HTTP 404");
            assertThatThrownBy(() -> RpcSocket.open(node, _ -> {})).hasMessageContaining("HTTP 404");
        } finally {
            proxy.stop(0);
        }

        assertThat(requested).containsExactly(call, status, socket);
    }

    @Test
    void aTokenThatNoHeaderCanCarryIsSentAsAPassword() {
        URI url = URI.create("http://shop:other@127.0.0.1:1");

        assertThat(new NodeAccess(url, Optional.of("token\n")).authorization()).hasValue("Bearer token");
        assertThat(new NodeAccess(url, Optional.of("a\nb")).authorization()).hasValue("Basic OmEKYg==");
    }

    @Test
    void itsTextHasNoSecret() {
        URI url = URI.create("https://shop:secret@node.example/rpc?key=secret");

        assertThat(new NodeAccess(url, Optional.of("secret"))).hasToString("https://***@node.example/rpc?***");
    }
}
