package io.timecoin.node.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Queues messages for one peer, and drops the connection if the queue overflows or the peer stops reading. Confined to
 * the I/O thread.
 *
 * <p>A broadcast message is shared between queues, and only what the socket accepts is copied. A stalled peer therefore
 * uses little of the buffer memory that other peers need.
 */
final class OutboundQueue {
    /**
     * Maximum bytes per socket write. Lines up to this length are written in one piece (protocol.md, Reference nodes);
     * longer ones never could be.
     */
    private static final int PIECE_BYTES = 16 * 1024;

    private static final class Line {
        final byte[] bytes;

        /** Whether this peer is the only recipient, so that the memory is charged to it. */
        final boolean own;

        Line(byte[] bytes, boolean own) {
            this.bytes = bytes;
            this.own = own;
        }
    }

    private final Channel channel;
    private final NetworkSettings settings;
    private final SocketStats stats;
    private final LongConsumer ownBytesChanged;
    private final LongConsumer bytesWritten;
    private final BiConsumer<DropReason, String> drop;
    private final Queue<Line> lines = new ArrayDeque<>();
    private int begun;
    private int inSocket;
    private long queuedBytes;
    private long ownBytes;
    private long written;
    private boolean watched;
    private Runnable whenEmpty = () -> {};

    /**
     * Creates an empty queue.
     *
     * @param ownBytesChanged receives the queued bytes of single-recipient messages
     * @param bytesWritten receives the length of each piece that the socket has taken
     * @param drop closes the connection immediately with a reason
     */
    OutboundQueue(
            Channel channel,
            NetworkSettings settings,
            SocketStats stats,
            LongConsumer ownBytesChanged,
            LongConsumer bytesWritten,
            BiConsumer<DropReason, String> drop) {
        this.channel = channel;
        this.settings = settings;
        this.stats = stats;
        this.ownBytesChanged = ownBytesChanged;
        this.bytesWritten = bytesWritten;
        this.drop = drop;
    }

    /** Queues a framed message for this peer only. The array must not be modified afterwards. */
    void write(byte[] line) {
        write(new Line(line, true));
    }

    /** Queues a framed message whose array is shared with other peers' queues. */
    void writeShared(byte[] line) {
        write(new Line(line, false));
    }

    private void write(Line line) {
        if (queuedBytes + line.bytes.length > settings.maxQueuedBytes()
                || lines.size() >= settings.maxQueuedMessages()) {
            drop.accept(
                    DropReason.QUEUE_FULL,
                    "the peer reads too slowly: %d messages, %d bytes are waiting"
                            .formatted(lines.size(), queuedBytes));
            return;
        }
        lines.add(line);
        add(line.bytes.length);
        if (line.own) {
            addOwn(line.bytes.length);
        }
        fillSocket();
        scheduleWriteDeadline();
    }

    /** Returns whether an identical message is queued. */
    boolean contains(byte[] line) {
        return lines.stream().anyMatch(waiting -> Arrays.equals(waiting.bytes, line));
    }

    /** Returns whether every queued message has been handed to the channel. */
    boolean isInSocket() {
        return lines.isEmpty();
    }

    /** Runs the action once, when the queue has drained. */
    void finish(Runnable action) {
        whenEmpty = action;
        checkEmpty();
    }

    /** Discards the queued messages of a closed connection. */
    void clear() {
        lines.clear();
        add(-queuedBytes);
        addOwn(-ownBytes);
    }

    /** Writes while the channel is writable; each completed write calls it again. */
    private void fillSocket() {
        while (!lines.isEmpty() && channel.isWritable()) {
            Line line = lines.element();
            int piece = Math.min(PIECE_BYTES, line.bytes.length - begun);
            inSocket++;
            ByteBuf content = Unpooled.wrappedBuffer(line.bytes, begun, piece);
            begun += piece;
            if (begun == line.bytes.length) {
                removeFirst();
            }
            channel.writeAndFlush(content).addListener(done -> onWritten(piece, done));
        }
    }

    private void removeFirst() {
        Line line = lines.remove();
        begun = 0;
        if (line.own) {
            addOwn(-line.bytes.length);
        }
    }

    private void onWritten(int piece, Future<?> done) {
        inSocket--;
        if (!channel.isActive()) {
            return;
        }
        if (!done.isSuccess()) {
            drop.accept(DropReason.SOCKET_ERROR, NetworkErrors.describe(done.cause()));
            return;
        }
        add(-piece);
        written++;
        bytesWritten.accept(piece);
        fillSocket();
        checkEmpty();
    }

    private void checkEmpty() {
        if (lines.isEmpty() && inSocket == 0) {
            Runnable action = whenEmpty;
            whenEmpty = () -> {};
            action.run();
        }
    }

    private void add(long bytes) {
        queuedBytes += bytes;
        stats.addQueued(bytes);
    }

    private void addOwn(long bytes) {
        ownBytes += bytes;
        ownBytesChanged.accept(ownBytes);
    }

    private void scheduleWriteDeadline() {
        if (watched || queuedBytes == 0) {
            return;
        }
        watched = true;
        long before = written;
        var _ =
                channel.eventLoop()
                        .schedule(
                                () -> checkWriteDeadline(before),
                                settings.writeDeadline().toMillis(),
                                TimeUnit.MILLISECONDS);
    }

    private void checkWriteDeadline(long before) {
        watched = false;
        if (!channel.isActive()) {
            return;
        }
        if (queuedBytes > 0 && written == before) {
            drop.accept(DropReason.NOT_READING, "the peer has not read for " + settings.writeDeadline());
        } else {
            scheduleWriteDeadline();
        }
    }
}
