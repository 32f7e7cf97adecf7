package io.timecoin.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExchangesTest {
    private static final int MAX_BODY_BYTES = 4;

    @ParameterizedTest
    @CsvSource({
        "Bearer secret,  1234,  200, 1234",
        "Bearer secret,  12345, 400, too long",
        "Bearer secrets, 1234,  401, no token",
        "secret,         1234,  401, no token"
    })
    void aRequestNeedsTheTokenAndABodyWithinTheLimit(String authorization, String body, int status, String reply)
            throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", ExchangesTest::echo);
        server.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
                            .header("Authorization", authorization)
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build();

            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(status);
            assertThat(response.body()).contains(reply);
        } finally {
            server.stop(0);
        }
    }

    private static void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            Exchanges.send(exchange, reply(exchange), OutputStream::write);
        }
    }

    private static HttpReply reply(HttpExchange exchange) throws IOException {
        if (!Exchanges.hasBearerToken(exchange, "secret")) {
            return HttpReply.error(401, "no token");
        }
        return Exchanges.body(exchange, MAX_BODY_BYTES)
                .<HttpReply>map(body -> new HttpReply.Text("text/plain", new String(body, UTF_8)))
                .orElse(HttpReply.error(400, "too long"));
    }
}
