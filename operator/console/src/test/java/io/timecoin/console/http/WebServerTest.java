package io.timecoin.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Stalled clients hold a bounded number of buffers, and do not block other clients. */
class WebServerTest {
    private static final String HEAD = "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";

    /** Shorter than the time that a stalled client is tolerated when no other client is waiting. */
    private static final int GIVE_UP_MILLIS = 20_000;

    private final Semaphore pagesBuilt = new Semaphore(0);
    private final List<Socket> clients = new ArrayList<>();
    private final WebServer server;

    WebServerTest() throws IOException {
        server =
                WebServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Set.of(), new OnePage(), "a key");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void unfinishedRequestLosesItsConnectionWhenOthersWait() throws Exception {
        for (int turn = 0; turn < RequestLimiter.MAX_CONCURRENT; turn++) {
            send(HEAD + "Content-Length: 9\r\n\r\n");
        }
        assertThat(pagesBuilt.tryAcquire(RequestLimiter.MAX_CONCURRENT, GIVE_UP_MILLIS, TimeUnit.MILLISECONDS))
                .isTrue();
        for (int turn = 0; turn < 2 * RequestLimiter.MAX_CONCURRENT; turn++) {
            send(HEAD + "X-Unfinished: ");
        }

        assertThat(answer(send(HEAD + "\r\n"))).startsWith("HTTP/1.1 200");
        assertThat(answer(clients.getFirst())).as("it ends without its body").startsWith("HTTP/1.1 200");
    }

    @Test
    void eventStreamsHoldNoTurnBetweenTheirEvents() throws Exception {
        for (int stream = 0; stream <= RequestLimiter.MAX_CONCURRENT; stream++) {
            Socket client = send(HEAD + "Accept: text/event-stream\r\n\r\n");
            assertThat(client.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 200");
        }

        assertThat(answer(send(HEAD + "\r\n"))).startsWith("HTTP/1.1 200");
    }

    @Test
    void eventStreamsAskProxiesNotToBuffer() throws Exception {
        Socket client = send(HEAD + "Accept: text/event-stream\r\n\r\n");
        BufferedReader answer = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));

        assertThat(answer.lines().takeWhile(line -> !line.isEmpty()))
                .anyMatch("X-Accel-Buffering: no"::equalsIgnoreCase);
    }

    @Test
    void longHeadersAreRefused() throws Exception {
        assertThat(answer(send(HEAD + "Cookie: " + "x".repeat(40_000) + "\r\n\r\n"))).startsWith("HTTP/1.1 431");
    }

    @Test
    void aPageThatFailsIsAnsweredWithAnError() throws Exception {
        assertThat(answer(send(HEAD.replace("GET /", "GET /broken") + "\r\n")))
                .startsWith("HTTP/1.1 500")
                .contains("internal error");
    }

    private Socket send(String text) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port());
        clients.add(client);
        client.setSoTimeout(GIVE_UP_MILLIS);
        client.getOutputStream().write(text.getBytes(UTF_8));
        return client;
    }

    /** Reads until the server closes the connection. */
    private static String answer(Socket client) throws IOException {
        return new String(client.getInputStream().readAllBytes(), UTF_8);
    }

    private final class OnePage implements ConsoleHandler {
        @Override
        public HttpReply get(PageRequest request) {
            if (request.part(0).equals("broken")) {
                throw new IllegalStateException("a bug");
            }
            pagesBuilt.release();
            return new HttpReply.Json(200, JsonNodeFactory.instance.objectNode());
        }

        @Override
        public HttpReply post(PageRequest request) {
            return get(request);
        }
    }
}
