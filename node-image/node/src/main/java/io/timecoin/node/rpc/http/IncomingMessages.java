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
 * Charges a WebSocket's bytes to the memory budget before the decoder buffers them. While the budget is full, reads
 * pause, which throttles a burst. A small message waits until it fits. A large one closes its socket after a timeout
 * with status 1013 (try again later), because sockets that each hold a part of one could otherwise deadlock.
 */
final class IncomingMessages extends SimpleChannelInboundHandler<ByteBuf> {
    /** Header size of a client's control frame: opcode, length and mask (RFC 6455 §5.2). */
    private static final int CONTROL_HEADER_BYTES = 6;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);

    private final MemoryBudget budget;
    private final Duration timeout;

    /** Buffers received before reads paused and not charged yet: at most one socket read. */
    private final Deque<ByteBuf> waiting = new ArrayDeque<>();

    private MemoryBudget.Lease unfinished;
    private Duration waited = Duration.ZERO;

    /** Notifies later handlers that {@link #isWaiting} has changed. */
    record WaitChanged() {}

    /**
     * @param timeout how long a large message may wait for memory
     */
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
        // Copied to the heap, because the decoder appends to the first buffer that it gets.
        waiting.add(Unpooled.copiedBuffer(bytes));
        if (!wasWaiting && !forward(context)) {
            context.fireUserEventTriggered(new WaitChanged());
            retryLater(context);
        }
    }

    /** Forwards the buffers that fit the budget, and returns whether all did. */
    private boolean forward(ChannelHandlerContext context) {
        while (isWaiting() && unfinished.tryGrow(nextCharge())) {
            waited = Duration.ZERO;
            context.fireChannelRead(waiting.remove());
        }
        return !isWaiting();
    }

    private long nextCharge() {
        return (long) MemoryBudget.REQUEST_COPIES * waiting.element().readableBytes();
    }

    private void retryLater(ChannelHandlerContext context) {
        waited = waited.plus(RETRY_INTERVAL);
        var _ = context.executor().schedule(() -> retry(context), RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void retry(ChannelHandlerContext context) {
        if (context.isRemoved()) {
            return;
        }
        if (forward(context)) {
            context.fireUserEventTriggered(new WaitChanged());
        } else if (waited.compareTo(timeout) < 0 || unfinished.staysSmall(nextCharge())) {
            retryLater(context);
        } else {
            unfinished.close();
            var _ = context.channel().writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.TRY_AGAIN_LATER));
            var _ = context.close();
        }
    }

    /** Hands over the lease of the message that was just completed; the caller closes it. */
    MemoryBudget.Lease completed() {
        MemoryBudget.Lease lease = unfinished;
        unfinished = budget.lease();
        return lease;
    }

    /** Refunds a ping or pong, which is not buffered and may arrive between the fragments of a message. */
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
