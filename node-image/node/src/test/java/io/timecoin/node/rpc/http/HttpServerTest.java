package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.rpc.http.Route.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients that send unusual HTTP, send it slowly, or send nothing. */
class HttpServerTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final int MAX_BODY = 20_000;
    private static final String SECRET = "the-secret-of-the-node";
    private static final String WORK = "GET /work HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + SECRET + "\r\n\r\n";

    private final CountDownLatch working = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final HttpServer server = start(limits(LONG));
    private HttpServer other = server;

    /** Room for one call and one read. */
    private static HttpLimits limits(Duration requestTimeout) {
        return new HttpLimits(1, 1, 0, 0, MAX_BODY, HttpLimits.DEFAULT.memoryBytes(), requestTimeout, LONG);
    }

    private HttpServer start(HttpLimits limits) {
        List<Route> routes =
                List.of(
                        route("GET", "/hello", _ -> text("hello")),
                        route("POST", "/length", request -> text("" + request.body().length())),
                        new Route("GET", "/work", Route.Audience.TRUSTED, _ -> work()),
                        route("GET", "/defect", _ -> text("" + List.of().getFirst())));
        try {
            return HttpServer.start(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    limits,
                    new Router(routes, List.of(), new AccessControl(List.of(new BearerToken(SECRET)), Set.of())),
                    Optional::empty);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void stop() {
        server.close();
        other.close();
    }

    @Test
    void connectionServesOneRequestAfterTheOther() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(client.answer()).startsWith("HTTP/1.1 200 OK").endsWith("hello");
            client.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(client.answer()).endsWith("hello");
        }
    }

    @Test
    void drainOutlastsTheCallInProgressAndClosesItsConnection() throws Exception {
        Duration quiet = Duration.ofMillis(200);
        AtomicLong drainEnd = new AtomicLong();
        try (RawClient client = new RawClient(server)) {
            client.send(WORK);
            working.await();
            FutureTask<Long> drained =
                    new FutureTask<>(() -> {
                        server.drain(quiet, LONG);
                        drainEnd.set(System.nanoTime());
                        return released.getCount();
                    });
            Thread drain = Thread.ofPlatform().start(drained);
            while (drain.isAlive() && drain.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            long release = System.nanoTime();
            released.countDown();

            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("connection: close");
            assertThat(client.closedByServer()).isTrue();
            assertThat(drained.get()).as("calls that were still blocked").isZero();
            assertThat(drainEnd.get() - release)
                    .as("the quiet period restarts with each call")
                    .isGreaterThanOrEqualTo(quiet.toNanos());
        }
    }

    @Test
    void requestsSentAtOnceAreAnsweredInOrder() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send(
                    "GET /hello HTTP/1.1\r\nHost: x\r\n\r\n"
                            + "POST /length HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc"
                            + "GET /nowhere HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");

            assertThat(client.answer()).endsWith("hello");
            assertThat(client.answer()).endsWith("3");
            assertThat(client.answer()).startsWith("HTTP/1.1 404");
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void requestMayComeInAnyNumberOfSegments() throws Exception {
        String request = "POST /length HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nabcde";
        try (RawClient client = new RawClient(server)) {
            for (int i = 0; i < request.length(); i++) {
                client.send(request.substring(i, i + 1));
            }

            assertThat(client.answer()).endsWith("5");
        }
    }

    @Test
    void bodyMayBeLongerThanOneRead() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send(post("x".repeat(MAX_BODY)));

            assertThat(client.answer()).endsWith("" + MAX_BODY);
        }
    }

    @Test
    void bodyMayComeInChunks() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("POST /length HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            client.send("3\r\nabc\r\n");
            client.send("2\r\nde\r\n0\r\n\r\n");

            assertThat(client.answer()).endsWith("5");
        }
    }

    @Test
    void bodyAboveTheLimitIsRefusedAndTheConnectionGoesOn() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send(post("x".repeat(MAX_BODY + 1)));
            assertThat(client.answer()).startsWith("HTTP/1.1 413").contains("longer than 20000 bytes");
            client.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(client.answer()).endsWith("hello");
        }
    }

    @Test
    void clientThatAsksFirstIsToldToSendItsBodyOrNotTo() throws Exception {
        String head = "POST /length HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n";
        try (RawClient client = new RawClient(server)) {
            client.send(head + "Content-Length: 2\r\n\r\n");
            assertThat(client.head()).startsWith("HTTP/1.1 100 Continue");
            client.send("ab");
            assertThat(client.answer()).endsWith("2");

            client.send(head + "Content-Length: 20001\r\n\r\n");
            assertThat(client.answer()).startsWith("HTTP/1.1 413");
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void clientOfHttp10GetsOneAnswer() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("GET /hello HTTP/1.0\r\n\r\n");

            assertThat(client.answer()).endsWith("hello");
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void whatIsNotHttpIsRefusedInWords() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("{\"jsonrpc\":\"2.0\"}\r\n\r\n");

            assertThat(client.answer()).startsWith("HTTP/1.1 400").contains("{\"error\":\"malformed HTTP request");
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void headersAboveTheLimitAreRefused() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("GET /hello HTTP/1.1\r\nX: " + "x".repeat(9_000) + "\r\n\r\n");

            assertThat(client.answer()).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void tooManyHeadersAreRefusedHoweverShort() throws Exception {
        String others = "a:\r\n".repeat(BoundedHeaders.MAX_HEADERS - 1);
        try (RawClient client = new RawClient(server)) {
            client.send("GET /hello HTTP/1.1\r\nHost: x\r\n" + others + "\r\n");
            assertThat(client.answer()).endsWith("hello");

            client.send("GET /hello HTTP/1.1\r\nHost: x\r\na:\r\n" + others + "\r\n");
            assertThat(client.answer()).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void requestLineAboveTheLimitIsRefused() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("GET /" + "x".repeat(5_000) + " HTTP/1.1\r\n\r\n");

            assertThat(client.answer()).startsWith("HTTP/1.1 414");
        }
    }

    @Test
    void defectOfTheNodeIsAnAnswerToo() throws Exception {
        try (RawClient client = new RawClient(server)) {
            client.send("GET /defect HTTP/1.1\r\nHost: x\r\n\r\n");

            assertThat(client.answer()).startsWith("HTTP/1.1 500").contains("see the node's log");
        }
    }

    @Test
    void requestThatIsNotCompleteInTimeIsRefused() throws Exception {
        other = start(limits(Duration.ofMillis(50)));
        try (RawClient client = new RawClient(other)) {
            client.send("POST /length HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\na");

            assertThat(client.answer()).startsWith("HTTP/1.1 408");
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void silentConnectionIsClosedInTime() throws Exception {
        other = start(limits(Duration.ofMillis(50)));
        try (RawClient client = new RawClient(other)) {
            assertThat(client.closedByServer()).isTrue();
        }
    }

    @Test
    void newConnectionTakesThePlaceOfTheLongestSilentOne() throws Exception {
        try (RawClient first = new RawClient(server);
                RawClient second = new RawClient(server)) {
            second.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(second.answer()).endsWith("hello");
            try (RawClient third = new RawClient(server)) {
                third.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");

                assertThat(third.answer()).endsWith("hello");
                assertThat(first.closedByServer()).isTrue();
                second.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
                assertThat(second.answer()).endsWith("hello");
            }
        }
    }

    @Test
    void callsLeaveRoomForWhatIsOpenToAnyone() throws Exception {
        try (RawClient busy = new RawClient(server);
                RawClient late = new RawClient(server)) {
            busy.send(WORK);
            assertThat(working.await(30, TimeUnit.SECONDS)).isTrue();

            late.send(WORK);
            assertThat(late.answer()).startsWith("HTTP/1.1 503").contains("in progress: try again");
            late.send("GET /hello HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(late.answer()).endsWith("hello");

            released.countDown();
            assertThat(busy.answer()).endsWith("done");
        }
    }

    private Response work() throws InterruptedException {
        working.countDown();
        released.await();
        return text("done");
    }

    private static Response text(String text) {
        return new Response(200, "text/plain", text, Map.of());
    }

    private static Route route(String method, String path, Endpoint endpoint) {
        return new Route(method, path, Route.Audience.ANYONE, endpoint);
    }

    private static String post(String body) {
        return "POST /length HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n%s".formatted(body.length(), body);
    }
}
