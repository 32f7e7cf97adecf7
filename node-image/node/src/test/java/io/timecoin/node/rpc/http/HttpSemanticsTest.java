package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conformance to RFC 9110 and RFC 9112. */
class HttpSemanticsTest {
    private final HttpServer server;

    HttpSemanticsTest() throws IOException {
        Route status =
                new Route(
                        "GET",
                        "/status",
                        Route.Audience.ANYONE,
                        _ -> new Response(200, "text/plain", "fine", Map.of()));
        Route call = new Route("POST", "/", Route.Audience.ANYONE, _ -> Response.noContent());
        SocketRoute socket =
                new SocketRoute(
                        "/ws",
                        (_, _, _) -> {
                            throw new AssertionError("no test here opens one");
                        });
        server =
                HttpServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.DEFAULT,
                        new Router(List.of(status, call), List.of(socket), new AccessControl(List.of(), Set.of())),
                        Optional::empty);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void headIsAnsweredAsGetWithoutTheBody() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("HEAD /status HTTP/1.1\r\nHost: x\r\n\r\n");
            String head = client.head();
            client.send("GET /status HTTP/1.1\r\nHost: x\r\n\r\n");

            assertThat(head).startsWith("HTTP/1.1 200").contains("content-length: 4");
            assertThat(client.answer()).isEqualTo(head + "fine");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.1:24101/status",
                "HTTP://proxied.example/status?pretty",
                "/status/",
                "/%73tatus",
                "/status?a=%zz",
            })
    void pathIsFoundInEveryFormOfATarget(String target) throws Exception {
        assertThat(ask("GET " + target + " HTTP/1.1\r\nHost: x")).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/html", "application/json", "text/plain;q=0.1", "image/png"})
    void clientGetsWhatThereIsWhateverItWouldLike(String accepted) throws Exception {
        assertThat(ask("GET /status HTTP/1.1\r\nHost: x\r\nAccept: " + accepted))
                .startsWith("HTTP/1.1 200")
                .contains("content-type: text/plain");
    }

    @ParameterizedTest
    @CsvSource({
        "GET /%zz HTTP/1.1, Host: x, 400, is not a valid path",
        "GET /status HTTP/1.1, Accept: */*, 400, one Host header",
        "GET /status HTTP/2.0, Host: x, 505, use HTTP/1.1",
        "GET /status HTTP/1.1, Host: x|Expect: a miracle, 417, omit it",
        "POST /status HTTP/1.1, Host: x, 405, POST is not allowed on /status",
        "GET /ws HTTP/1.1, Host: x, 426, is a WebSocket",
    })
    void refusalSaysWhatWasWrong(String line, String header, int status, String reason) throws Exception {
        assertThat(ask(line + "\r\n" + header.replace("|", "\r\n")))
                .startsWith("HTTP/1.1 " + status)
                .contains("{\"error\":\"")
                .contains(reason);
    }

    @Test
    void optionsNameTheMethodsOfAPathAndOfTheServer() throws Exception {
        assertThat(options("/status")).contains("Allow: GET, HEAD, OPTIONS\r\n");
        assertThat(options("*")).contains("Allow: GET, HEAD, POST, OPTIONS\r\n");
    }

    private String options(String target) throws IOException {
        try (RawClient client = new RawClient(server)) {
            client.send("OPTIONS " + target + " HTTP/1.1\r\nHost: x\r\n\r\n");
            String head = client.head();
            assertThat(head).startsWith("HTTP/1.1 204").doesNotContain("Access-Control");
            return head;
        }
    }

    private String ask(String head) throws IOException {
        try (RawClient client = new RawClient(server)) {
            client.send(head + "\r\n\r\n");
            return client.answer();
        }
    }
}
