package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.rpc.http.Route.Audience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The memory cost of slow and incomplete transfers at the default limits. */
class ClientMemoryTest {
    private static final String SECRET = "0123456789abcdef";
    private static final String TOKEN = "Authorization: Bearer " + SECRET + "\r\n";
    private static final int LARGEST = HttpLimits.DEFAULT.bodyBytes();

    /** How many maximum-size requests fit in the budget at once. */
    private static final int LARGEST_AT_ONCE = 4;

    /** More than fits in a connection's kernel buffers. */
    private static final int LARGE_ANSWER = 12_000_000;

    private final AtomicInteger largeAnswers = new AtomicInteger();
    private final List<RawClient> clients = new ArrayList<>();
    private final HttpServer server;

    ClientMemoryTest() throws IOException {
        List<Route> routes =
                List.of(
                        new Route("POST", "/", Audience.AUTHENTICATED, request -> text("" + request.body().length())),
                        new Route("GET", "/large", Audience.ANYONE, _ -> text(large())));
        server =
                HttpServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.DEFAULT,
                        new Router(
                                routes,
                                List.of(new SocketRoute("/ws", (_, _, _) -> new LargeAnswers())),
                                new AccessControl(List.of(new BearerToken(SECRET)), Set.of())),
                        Optional::empty);
    }

    @AfterEach
    void everythingIsGivenBackWhenClientsLeave() throws Exception {
        try (server) {
            for (RawClient client : clients) {
                client.close();
            }
            awaitBuffered(bytes -> bytes == 0);
        }
    }

    @Test
    void requestWithoutATokenIsRefusedBeforeItsBodyWhichIsNeverKept() throws Exception {
        RawClient anonymous = connect();

        anonymous.send(post("", LARGEST));
        assertThat(anonymous.answer()).startsWith("HTTP/1.1 401");
        anonymous.send(" ".repeat(LARGEST - 1));
        assertThat(server.bufferedBytes()).isZero();

        anonymous.send(" " + post(TOKEN, 2) + "ab");
        assertThat(anonymous.answer()).startsWith("HTTP/1.1 200").endsWith("2");
    }

    @Test
    void refusedClientMayFinishSendingBeforeItsConnectionCloses() throws Exception {
        RawClient anonymous = connect();

        anonymous.send(post("Connection: close\r\n", LARGEST) + " ".repeat(LARGEST));

        assertThat(anonymous.answer()).startsWith("HTTP/1.1 401");
        assertThat(anonymous.closedByServer()).isTrue();
    }

    @Test
    void bodyThatNoRouteReadsIsNotKept() throws Exception {
        fillBudgetWithUploads();
        RawClient anonymous = connect();

        anonymous.send(post("", LARGEST).replace("POST /", "POST /nowhere") + " ".repeat(LARGEST));

        assertThat(anonymous.answer()).startsWith("HTTP/1.1 404");
    }

    @Test
    void largeRequestBeyondTheBudgetIsRefusedAtOnceWhileOthersGoOn() throws Exception {
        fillBudgetWithUploads();
        RawClient late = connect();
        RawClient small = connect();

        late.send(post(TOKEN, LARGEST));
        small.send(post(TOKEN, 2) + "ab");
        assertThat(late.answer()).startsWith("HTTP/1.1 503").contains("Retry-After", "memory");
        assertThat(small.answer()).endsWith("2");

        clients.getFirst().send(" ".repeat(LARGEST));
        assertThat(clients.getFirst().answer()).endsWith("" + LARGEST);
    }

    @Test
    void unfinishedWebSocketMessageSharesTheBudgetWithRequests() throws Exception {
        RawClient socket = connect();
        socket.upgrade(TOKEN);
        socket.beginFrame(LARGEST);
        socket.send(" ".repeat(LARGEST - 1));
        awaitBuffered(bytes -> bytes >= (long) MemoryBudget.REQUEST_COPIES * LARGEST);
        for (int upload = 1; upload < LARGEST_AT_ONCE; upload++) {
            beginUpload();
        }
        RawClient late = connect();

        late.send(post(TOKEN, LARGEST));

        assertThat(late.answer()).startsWith("HTTP/1.1 503");
    }

    @Test
    @Tag("slow")
    void webSocketWhoseMessageDoesNotFitIsToldToTryLater() throws Exception {
        fillBudgetWithUploads();
        RawClient socket = connect();
        socket.upgrade(TOKEN);

        socket.beginFrame(LARGEST);
        try {
            socket.send(" ".repeat(LARGEST));
        } catch (IOException closedMeanwhile) {
            // The reason was sent before the connection was closed.
        }

        assertThat(socket.closeStatus()).isEqualTo(1013);
    }

    @Test
    void webSocketWaitsForMemoryThatOthersAreAboutToFree() throws Exception {
        fillBudgetWithUploads();
        List<RawClient> uploads = List.copyOf(clients);
        long uploading = server.bufferedBytes();
        RawClient socket = connect();
        socket.upgrade(TOKEN);

        try (ExecutorService sender = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> sent =
                    sender.submit(() -> {
                        socket.beginFrame(LARGEST);
                        socket.send(" ".repeat(LARGEST));
                        return socket;
                    });
            awaitBuffered(bytes -> bytes > uploading + LARGEST);
            assertThat(largeAnswers).hasValue(0);
            for (RawClient upload : uploads) {
                upload.close();
            }
            sent.get();
        }

        awaitBuffered(bytes -> bytes == LARGE_ANSWER);
        assertThat(largeAnswers).hasValue(1);
    }

    @Test
    void clientThatDoesNotReadHoldsOneAnswerHoweverManyItAskedFor() throws Exception {
        RawClient client = connect();

        client.send("GET /large HTTP/1.1\r\nHost: x\r\n\r\n".repeat(2));
        awaitBuffered(bytes -> bytes == LARGE_ANSWER);
        assertThat(largeAnswers).hasValue(1);

        assertThat(client.answer()).hasSizeGreaterThan(LARGE_ANSWER);
        assertThat(client.answer()).hasSizeGreaterThan(LARGE_ANSWER);
    }

    @Test
    void unreadAnswerOnAWebSocketIsCharged() throws Exception {
        RawClient socket = connect();
        socket.upgrade(TOKEN);

        socket.beginFrame(1);
        socket.send("?");

        awaitBuffered(bytes -> bytes == LARGE_ANSWER);
    }

    private void awaitBuffered(LongPredicate wanted) throws InterruptedException {
        Instant giveUp = Instant.now().plusSeconds(30);
        while (!wanted.test(server.bufferedBytes())) {
            assertThat(Instant.now()).as("%d bytes are buffered", server.bufferedBytes()).isBefore(giveUp);
            Thread.sleep(10);
        }
    }

    private void fillBudgetWithUploads() throws IOException {
        for (int upload = 0; upload < LARGEST_AT_ONCE; upload++) {
            beginUpload();
        }
    }

    private void beginUpload() throws IOException {
        RawClient client = connect();
        client.send(post(TOKEN + "Expect: 100-continue\r\n", LARGEST));
        assertThat(client.head()).startsWith("HTTP/1.1 100");
    }

    private RawClient connect() throws IOException {
        clients.add(new RawClient(server));
        return clients.getLast();
    }

    private String large() {
        largeAnswers.incrementAndGet();
        return "x".repeat(LARGE_ANSWER);
    }

    private static Response text(String text) {
        return new Response(200, "text/plain", text, Map.of());
    }

    private static String post(String headers, int length) {
        return "POST / HTTP/1.1\r\nHost: x\r\n%sContent-Length: %d\r\n\r\n".formatted(headers, length);
    }

    private final class LargeAnswers implements SocketEndpoint.Session {
        @Override
        public Optional<Payload> answer(String message, MemoryBudget.Lease memory) {
            return Optional.of(Payload.of(large()));
        }

        @Override
        public Optional<String> nextPush() {
            return Optional.empty();
        }

        @Override
        public void closed() {}
    }
}
