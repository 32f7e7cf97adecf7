package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Responses and notifications that fill and drain a socket's write buffer many times. */
class WebSocketBurstTest {
    private static final String SECRET = "0123456789abcdef";
    private static final int CALLS = 3_000;

    /** Pushes between two pauses: together they nearly fill the write buffer, which the next response then does. */
    private static final int NOTICES_AT_ONCE = 100;

    /** Above 1,024 bytes, Netty writes a frame's header and its payload separately. */
    private static final String LONG_RESULT = "x".repeat(1_100);

    @Test
    void noNotificationIsWrittenIntoTheMiddleOfAResponse() throws Exception {
        Router router =
                new Router(
                        List.of(),
                        List.of(new SocketRoute("/ws", (_, _, _) -> new Busy())),
                        new AccessControl(List.of(new BearerToken(SECRET)), Set.of()));
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        try (HttpServer server = HttpServer.start(anyPort, HttpLimits.DEFAULT, router, Optional::empty);
                RpcSocket socket = RpcSocket.open(accessTo(server), _ -> {})) {
            List<CompletableFuture<JsonNode>> results =
                    IntStream.range(0, CALLS).mapToObj(_ -> socket.send("any")).toList();

            for (CompletableFuture<JsonNode> result : results) {
                assertThat(result.get(30, TimeUnit.SECONDS).asText()).isEqualTo(LONG_RESULT);
            }
        }
    }

    private static NodeAccess accessTo(HttpServer server) {
        return new NodeAccess(URI.create("http://127.0.0.1:" + server.address().getPort()), Optional.of(SECRET));
    }

    private static final class Busy implements SocketEndpoint.Session {
        private final AtomicInteger notices = new AtomicInteger();

        @Override
        public Optional<Payload> answer(String message, MemoryBudget.Lease memory) {
            String id = message.replaceFirst(".*\"id\":(\\d+).*", "$1");
            return Optional.of(Payload.of("{\"id\":%s,\"result\":\"%s\"}".formatted(id, LONG_RESULT)));
        }

        /** Varies the length, so that the buffer fills up at any point of a frame. */
        @Override
        public Optional<String> nextPush() {
            int count = notices.incrementAndGet();
            return count % NOTICES_AT_ONCE == 0
                    ? Optional.empty()
                    : Optional.of("{\"params\":\"%s\"}".formatted("n".repeat(count % 257)));
        }

        @Override
        public void closed() {}
    }
}
