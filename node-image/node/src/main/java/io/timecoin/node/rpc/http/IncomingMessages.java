package io.timecoin.node.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Charges the bytes of a WebSocket to the memory budget before the decoder, which keeps them until their message is
 * complete. While the budget is full the socket is not read, so a burst is slowed down. Only if no room comes in time is it
 * closed, with status 1013, "try again later": sockets with half a message each would wait for each other.
 */
final class IncomingMessages extends SimpleChannelInboundHandler<ByteBuf> {
    /** Of a control frame from a client: opcode, length and mask (RFC 6455 §5.2). */
    private static final int CONTROL_HEADER_BYTES = 6;

    private static final Duration RETRY_EVERY = Duration.ofMillis(20);

    private final MemoryBudget budget;
    private final Duration timeout;

    /** Read before reading paused, and not charged yet: one read of the socket at most. */
    private final Deque<ByteBuf> waiting = new ArrayDeque<>();

    private MemoryBudget.Lease unfinished;
    private Duration waited = Duration.ZERO;

    /** Tells the handlers behind that {@link #isWaiting} has changed. */
    record WaitChanged() {}

    /** @param timeout how long a socket waits for room */
    IncomingMessages(MemoryBudget budget, Duration timeout) {
        this.budget = budget;
        this.timeout = timeout;
        this.unfinished = budget.lease();
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        boolean wasWaiting = isWaiting();
        // On the heap: the decoder appends to the first buffer that it gets.
        waiting.add(Unpooled.copiedBuffer(bytes));
        if (!wasWaiting && !passOn(context)) {
            context.fireUserEventTriggered(new WaitChanged());
            retryLater(context);
        }
    }

    /** Passes on what fits the budget, and returns whether that was all. */
    private boolean passOn(ChannelHandlerContext context) {
        while (isWaiting()
                && unfinished.tryGrow(
                        (long) MemoryBudget.REQUEST_COPIES * waiting.element().readableBytes())) {
            waited = Duration.ZERO;
            context.fireChannelRead(waiting.remove());
        }
        return !isWaiting();
    }

    private void retryLater(ChannelHandlerContext context) {
        waited = waited.plus(RETRY_EVERY);
        var _ =
                context.executor()
                        .schedule(
                                () -> retry(context),
                                RETRY_EVERY.toMillis(),
                                TimeUnit.MILLISECONDS);
    }

    private void retry(ChannelHandlerContext context) {
        if (context.isRemoved()) {
            return;
        }
        if (passOn(context)) {
            context.fireUserEventTriggered(new WaitChanged());
        } else if (waited.compareTo(timeout) < 0) {
            retryLater(context);
        } else {
            unfinished.close();
            var _ =
                    context.channel()
                            .writeAndFlush(
                                    new CloseWebSocketFrame(WebSocketCloseStatus.TRY_AGAIN_LATER));
            var _ = context.close();
        }
    }

    /** Hands over the lease of the message that was just completed; the caller closes it. */
    MemoryBudget.Lease completed() {
        MemoryBudget.Lease lease = unfinished;
        unfinished = budget.lease();
        return lease;
    }

    /** A ping or pong is not kept, and may arrive between the fragments of a message. */
    void dropped(WebSocketFrame control) {
        long bytes = (long) control.content().readableBytes() + CONTROL_HEADER_BYTES;
        unfinished.shrink(MemoryBudget.REQUEST_COPIES * bytes);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        unfinished.close();
        waiting.forEach(ByteBuf::release);
        waiting.clear();
    }
}
