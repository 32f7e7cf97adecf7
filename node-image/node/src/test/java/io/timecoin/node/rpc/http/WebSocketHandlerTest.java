package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.timecoin.node.crypto.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeouts of a WebSocket, under a virtual clock. */
class WebSocketHandlerTest {
    private static final int BLOCK_SECONDS = 2;
    private static final int BLOCKS_OF_AN_HOUR = 1_800;

    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final EmbeddedChannel channel = new ConnectedChannel();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Boolean> tested = new CompletableFuture<>();
    private MemoryBudget budget;

    @BeforeEach
    void open() {
        String secret = "0123456789abcdef";
        AccessControl access = new AccessControl(List.of(new BearerToken(secret)), Set.of());
        ServerContext server = new ServerContext(HttpLimits.DEFAULT, new Router(List.of(), List.of(), access), workers);
        Request handshake =
                new Request(
                        "GET",
                        "/ws",
                        Map.of("authorization", "Bearer " + secret),
                        InetAddress.getLoopbackAddress(),
                        false,
                        Bytes.EMPTY,
                        server.memory().lease());
        budget = server.memory();
        IncomingMessages incoming = new IncomingMessages(budget, HttpLimits.DEFAULT.answerTimeout());
        channel.freezeTime();
        channel.pipeline()
                .addLast(incoming)
                .addLast(WebSocketHandler.idleHandler())
                .addLast(new WebSocketHandler(channel, handshake, (_, _, _) -> new Listening(), incoming, server));
    }

    @AfterEach
    void stop() {
        var _ = channel.close();
        tested.complete(true);
        workers.close();
    }

    @Test
    void clientThatOnlyListensStaysWhileItAnswersPings() {
        for (int block = 0; block < BLOCKS_OF_AN_HOUR; block++) {
            if (tellOfBlock() instanceof PingWebSocketFrame) {
                channel.writeInbound(new PongWebSocketFrame());
            }
        }

        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void clientThatAnswersNothingIsLetGoHoweverMuchItIsTold() {
        Object last = "";
        for (int block = 0; block < BLOCKS_OF_AN_HOUR && channel.isOpen(); block++) {
            last = tellOfBlock();
        }

        assertThat(last).isInstanceOf(CloseWebSocketFrame.class);
    }

    @Test
    void smallMessageWaitsForMemoryHoweverLongOthersHoldIt() {
        MemoryBudget.Lease others = budget.lease();
        others.resize(HttpLimits.DEFAULT.memoryBytes());
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1_000]));

        for (int block = 0; block < BLOCKS_OF_AN_HOUR && channel.isOpen(); block++) {
            tellOfBlock();
        }
        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.inboundMessages()).isEmpty();

        others.close();
        tellOfBlock();
        assertThat(channel.inboundMessages()).hasSize(1);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void workOnAMessageStopsWhenItsSocketCloses() throws InterruptedException {
        channel.pipeline().context(IncomingMessages.class).fireChannelRead(new TextWebSocketFrame("a long call"));
        begun.await();

        var _ = channel.close();

        assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
    }

    /** Advances the clock by one block, sends its notification, and returns the first outbound frame. */
    private Object tellOfBlock() {
        channel.advanceTimeBy(BLOCK_SECONDS, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        var _ = channel.writeAndFlush(new TextWebSocketFrame("a block"));
        Object first = channel.readOutbound();
        channel.outboundMessages().clear();
        return first;
    }

    private static final class ConnectedChannel extends EmbeddedChannel {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    }

    /** Works on a message until it is interrupted. */
    private final class Listening implements SocketEndpoint.Session {
        @Override
        public Optional<Payload> answer(String message, MemoryBudget.Lease memory) throws InterruptedException {
            try {
                begun.countDown();
                new CountDownLatch(1).await();
                return Optional.empty();
            } finally {
                ended.countDown();
                // An embedded channel is not thread-safe, so its worker returns only after the
                // test.
                tested.join();
            }
        }

        @Override
        public Optional<String> nextPush() {
            return Optional.empty();
        }

        @Override
        public void closed() {}
    }
}
