package io.timecoin.node.rpc.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one WebSocket: each message runs on a virtual thread, and notifications are pushed as fast as the client
 * reads. Reads pause while a client sends too fast or does not read its responses. A socket whose token was revoked is
 * closed at its next frame, which pings guarantee.
 */
final class WebSocketHandler extends SimpleChannelInboundHandler<WebSocketFrame> {
    /** Concurrent messages per socket: enough to keep the node busy, too few to starve other clients. */
    static final int MAX_IN_FLIGHT = 64;

    private static final Duration PING_AFTER = Duration.ofSeconds(30);

    /** A client is disconnected after this many unanswered pings. */
    private static final int MAX_UNANSWERED = 2;

    private static final Logger LOG = LoggerFactory.getLogger("rpc");

    private final Channel channel;
    private final Request handshake;
    private final IncomingMessages incoming;
    private final ServerContext server;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final SocketEndpoint.Session session;

    /** The threads that answer this socket's messages. */
    private final Set<Thread> answering = ConcurrentHashMap.newKeySet();

    private int inWork;
    private long bytesInWork;
    private int unanswered;

    WebSocketHandler(
            Channel channel,
            Request handshake,
            SocketEndpoint endpoint,
            IncomingMessages incoming,
            ServerContext server) {
        this.channel = channel;
        this.handshake = handshake;
        this.incoming = incoming;
        this.server = server;
        this.session = endpoint.open(handshake, server.memory(), this::wake);
    }

    /** Returns the handler that precedes this one and signals read inactivity, regardless of writes. */
    static IdleStateHandler idleHandler() {
        return new IdleStateHandler(PING_AFTER.toSeconds(), 0, 0, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        unanswered = 0;
        if (!server.router().isStillAuthorized(handshake)) {
            close(WebSocketCloseStatus.POLICY_VIOLATION);
            return;
        }
        switch (frame) {
            case TextWebSocketFrame text -> dispatch(text.text(), incoming.completed());
            case PingWebSocketFrame ping -> {
                incoming.dropped(ping);
                write(new PongWebSocketFrame(ping.content().retain()));
            }
            case PongWebSocketFrame pong -> incoming.dropped(pong);
            case CloseWebSocketFrame _ -> close(WebSocketCloseStatus.NORMAL_CLOSURE);
            default -> close(WebSocketCloseStatus.INVALID_MESSAGE_TYPE);
        }
    }

    private void dispatch(String message, MemoryBudget.Lease memory) {
        int length = message.length();
        inWork++;
        bytesInWork += length;
        updateAutoRead();
        Future<?> _ =
                server.workers()
                        .submit(() -> {
                            Optional<Payload> answer = answer(message, memory);
                            channel.eventLoop().execute(() -> answered(length, answer, memory));
                            return answer;
                        });
    }

    /** A message that arrived just before the socket closed is still begun, so that a payment in it is submitted. */
    private Optional<Payload> answer(String message, MemoryBudget.Lease memory) {
        Thread thread = Thread.currentThread();
        answering.add(thread);
        if (!channel.isActive()) {
            thread.interrupt();
        }
        try {
            return session.answer(message, memory);
        } catch (InterruptedException e) {
            // The socket has closed, so nobody awaits an answer.
            return Optional.empty();
        } catch (RuntimeException e) {
            LOG.error("internal error while handling a WebSocket message", e);
            channel.eventLoop().execute(() -> close(WebSocketCloseStatus.INTERNAL_SERVER_ERROR));
            return Optional.empty();
        } finally {
            answering.remove(thread);
        }
    }

    private void answered(int messageLength, Optional<Payload> answer, MemoryBudget.Lease memory) {
        inWork--;
        bytesInWork -= messageLength;
        answer.ifPresentOrElse(payload -> queue(payload, memory), memory::close);
        wake();
    }

    /** Flushed by the next push, so that the responses and notifications of a tick share one socket write. */
    private void queue(Payload payload, MemoryBudget.Lease memory) {
        memory.resize(payload.length());
        var _ = channel.write(new TextWebSocketFrame(payload.toBuffer())).addListener(_ -> memory.close());
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            channel.eventLoop().execute(this::push);
        }
    }

    /** Writes notifications while the channel is writable; the rest follow once the client has read. */
    private void push() {
        woken.set(false);
        boolean more = true;
        while (more && channel.isWritable()) {
            Optional<String> next = session.nextPush();
            next.ifPresent(text -> queue(Payload.of(text), server.memory().lease()));
            more = next.isPresent();
        }
        channel.flush();
        updateAutoRead();
    }

    /**
     * Becoming writable proves that the client is alive; its pongs are not read while the channel is unwritable.
     *
     * <p>Netty calls this from within a write, possibly between a frame's header and its payload. A frame written from
     * here would corrupt the stream, so the push runs as a task of its own.
     */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            unanswered = 0;
        }
        wake();
    }

    private void updateAutoRead() {
        channel.config().setAutoRead(channel.isWritable() && !isBusy());
    }

    /** Whether reads are paused because of the node, and not because the client is slow to read. */
    private boolean isBusy() {
        return inWork >= MAX_IN_FLIGHT || bytesInWork >= server.limits().bodyBytes() / 2 || incoming.isWaiting();
    }

    /** Pings an idle client, and disconnects it if it does not respond. A busy node would not see the response. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IncomingMessages.WaitChanged) {
            updateAutoRead();
        } else if (event instanceof IdleStateEvent) {
            if (isBusy() && channel.isWritable()) {
                unanswered = 0;
            }
            if (unanswered >= MAX_UNANSWERED) {
                close(WebSocketCloseStatus.POLICY_VIOLATION);
            } else {
                unanswered++;
                write(new PingWebSocketFrame());
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        server.connections().closed(channel);
        answering.forEach(Thread::interrupt);
        session.closed();
    }

    /** The client violated the protocol or disconnected, which is not actionable and so is not logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = channel.close();
    }

    /** Does not wait for the frame to be sent: a client that has stopped reading would pin its responses in memory. */
    private void close(WebSocketCloseStatus status) {
        write(new CloseWebSocketFrame(status));
        var _ = channel.close();
    }

    private void write(WebSocketFrame frame) {
        var _ = channel.writeAndFlush(frame);
    }
}
