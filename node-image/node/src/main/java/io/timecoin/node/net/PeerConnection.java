package io.timecoin.node.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PathMonitor;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.Parsed;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Handles one peer socket from open to close, with one writer and one close path. Confined to the I/O thread. */
final class PeerConnection extends ChannelInboundHandlerAdapter {
    /**
     * Messages encrypted and flushed together, because a tick sends many under load. Without TLS each is flushed
     * separately: a reference node loses lines that arrive in parts (protocol.md, Reference nodes).
     */
    private static final int FLUSH_BATCH = 64;

    private enum State {
        OPEN,
        /** Dropped, but not yet reported as closed. */
        DROPPED,
        /** Flushing the queue; further input from the peer is discarded. */
        CLOSING,
        CLOSED
    }

    final ConnectionId id;
    final Direction direction;
    final PeerAddress remote;

    private final Channel channel;
    private final MessageDecoder lines = new MessageDecoder(this::mayRead);

    /** A no-op handler that marks where decrypted bytes enter the decoder. */
    private final ChannelHandler beforeLines = new ChannelInboundHandlerAdapter();

    private final OpenConnections connections;
    private final NetworkSettings settings;
    private final LineParser parser;
    private final PeerNetworkListener listener;
    private final OutboundQueue queue;
    private final ReadAccounts.Account account;
    private final AnswerAccounts.Account answers;
    private final BlockRequests requests;

    private State state = State.OPEN;
    private Encoding encoding = Encoding.JSON;
    private Optional<TlsHandler> tls = Optional.empty();

    /** Empty without epoll, where only missed pongs reveal a dead path. */
    private Optional<PathWatch> path = Optional.empty();

    private boolean isPathDead;
    private boolean held;

    /** Whether a complete line waits for its account. */
    private boolean waits;

    /** Whether a long line is with the parser's thread. Later lines wait, so that the messages keep their order. */
    private boolean isParsing;

    private String endReason = "closed by the peer";

    PeerConnection(
            ConnectionId id,
            Direction direction,
            PeerAddress remote,
            Channel channel,
            OpenConnections connections,
            NetworkSettings settings,
            LineParser parser,
            PeerNetworkListener listener) {
        this.id = id;
        this.direction = direction;
        this.remote = remote;
        this.channel = channel;
        this.connections = connections;
        this.settings = settings;
        this.parser = parser;
        this.listener = listener;
        this.account = connections.accounts().open(this::resumeReading);
        this.answers =
                connections
                        .answers()
                        .open(
                                this::resumeReading,
                                () ->
                                        drop(
                                                DropReason.NOT_READING,
                                                "the peer hardly reads, and others wait for answers"));
        this.requests =
                new BlockRequests(
                        account, answers, (request, handled) -> listener.messageReceived(id, request, handled));
        this.queue =
                new OutboundQueue(
                        channel, settings, connections.stats(), this::countUnread, answers::written, this::drop);
    }

    private void countUnread(long bytes) {
        answers.setUnread(bytes);
        connections.setResponseBytes(this, bytes);
    }

    private boolean mayRead(int lineBytes) {
        boolean mustWait =
                state == State.OPEN && (isParsing || requests.holdsBackLines() || !account.mayRead(lineBytes));
        if (mustWait != waits) {
            waits = mustWait;
            updateAutoRead();
            if (mustWait) {
                connections.stats().countPause();
            }
        }
        return !mustWait;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Whether the peer shares its accounts with the others that are not voters. */
    boolean isPooled() {
        return account.isPooled();
    }

    /** Adds the handlers to the channel's pipeline. */
    void install() {
        channel.pipeline().addLast(beforeLines, lines, this);
    }

    /** Returns the encoding negotiated for messages to this peer. */
    Encoding encoding() {
        return encoding;
    }

    /** Returns whether an identical message is still queued for the peer. */
    boolean hasQueued(byte[] line) {
        return queue.contains(line);
    }

    /** Sends a framed message to this peer only. */
    void send(byte[] line) {
        if (state == State.OPEN) {
            account.chargeWork(line.length);
            queue.write(line);
        }
    }

    /** Sends a framed message whose array is shared with other connections. */
    void sendShared(byte[] line) {
        if (state == State.OPEN) {
            queue.writeShared(line);
        }
    }

    /** Applies the message size limit, in bytes, the encoding and the key that the handshake established. */
    void allowLines(int bytes, Encoding agreed, Optional<NodeId> key) {
        encoding = agreed;
        held = false;
        lines.allowLines(bytes);
        account.setPooled(!WireLimits.allowsBlocks(bytes));
        if (!account.isPooled()) {
            key.ifPresent(account::chargeTo);
        }
        answers.classify(account.isPooled(), agreed);
        resumeReading();
    }

    /**
     * Upgrades to TLS after an optional last plaintext line. Buffered input drops the connection: an on-path attacker
     * could have injected it, and it must not be treated as encrypted.
     */
    void encrypt(Optional<byte[]> lastInTheClear, LinkEncryption encryption) {
        if (state != State.OPEN) {
            return;
        }
        if (lines.unfinishedBytes() > 0) {
            drop(DropReason.NOT_ENCRYPTED, "the peer sent data before the connection was encrypted");
            return;
        }
        lastInTheClear.ifPresent(queue::write);
        if (!queue.isInSocket()) {
            drop(DropReason.NOT_ENCRYPTED, "the peer does not read");
            return;
        }
        TlsHandler handler = encryption.newHandler(direction);
        tls = Optional.of(handler);
        channel.pipeline().addFirst(handler, new FlushConsolidationHandler(FLUSH_BATCH, true));
        handler.handshakeFuture().addListener(done -> onEncrypted(handler, done.cause()));
    }

    private void onEncrypted(SslHandler handler, @Nullable Throwable failure) throws SSLException {
        if (failure != null) {
            drop(DropReason.NOT_ENCRYPTED, "not encrypted: " + NetworkErrors.describe(failure));
        } else if (state == State.OPEN) {
            listener.connectionEncrypted(id, LinkEncryption.binding(handler));
        }
    }

    /**
     * Flushes the queue, half-closes the socket and waits for the peer to close its side. Closing a socket with unread
     * data would reset it, and the peer could lose the last messages.
     */
    void close() {
        if (state != State.OPEN) {
            return;
        }
        state = State.CLOSING;
        lines.discardAll();
        connections.setUnfinishedBytes(this, 0);
        updateAutoRead();
        queue.finish(this::halfClose);
        var _ =
                channel.eventLoop()
                        .schedule(this::closeNow, settings.closeDeadline().toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!connections.add(this)) {
            state = State.CLOSED;
            closeNow();
        } else if (channel instanceof EpollSocketChannel socket && socket.isActive()) {
            path = Optional.of(new PathWatch(socket));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object decoded) {
        if (state == State.OPEN) {
            onLine((byte[]) decoded);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        countUnfinished();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (state == State.OPEN && event instanceof MessageDecoder.Signal signal) {
            onSignal(signal);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        boolean unexpected = state == State.OPEN || state == State.DROPPED;
        if (state != State.CLOSED) {
            state = State.CLOSED;
            connections.remove(this);
        }
        queue.clear();
        requests.clear();
        answers.close();
        account.close();
        if (isPathDead || (unexpected && path.filter(PathWatch::isSuspect).isPresent())) {
            listener.pathLost(id);
        } else if (unexpected) {
            listener.connectionClosed(id, endReason);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        drop(DropReason.SOCKET_ERROR, NetworkErrors.describe(cause));
    }

    private void onLine(byte[] line) {
        if (line.length <= LineParser.FOREGROUND_BYTES) {
            onParsed(parser.parse(line));
            return;
        }
        isParsing = true;
        Runnable release = account.takeParser();
        var _ =
                parser.parseInBackground(line)
                        .thenAcceptAsync(this::onParsed, channel.eventLoop())
                        .whenCompleteAsync((_, failure) -> afterLongLine(release, failure), channel.eventLoop());
    }

    private void afterLongLine(Runnable release, @Nullable Throwable failure) {
        // First, so that those who waited for the parser get it before this peer's next line.
        release.run();
        isParsing = false;
        if (failure == null) {
            resumeReading();
        } else {
            channel.pipeline().fireExceptionCaught(failure);
        }
    }

    /** The line is charged even if its connection has ended meanwhile. */
    private void onParsed(LineParser.Result line) {
        switch (line.parsed()) {
            case Parsed.Ok(Message message) ->
                    deliver(message, account.charge(message, line.lineBytes(), line.heapBytes()));
            case Parsed.Refused(LineFault fault, String detail) -> {
                account.chargeRefused(line.lineBytes(), line.heapBytes());
                if (state == State.OPEN) {
                    listener.lineRefused(id, fault, detail);
                }
            }
        }
    }

    private void deliver(Message message, Runnable release) {
        if (state != State.OPEN) {
            release.run();
        } else if (ReadAccounts.isLargeRequest(message)) {
            requests.add(message, release);
        } else {
            listener.messageReceived(id, message, release);
        }
    }

    private void resumeReading() {
        if (state == State.OPEN) {
            requests.advance();
            channel.pipeline().context(beforeLines).fireChannelRead(Unpooled.EMPTY_BUFFER);
            lines.shrink();
            updateAutoRead();
            countUnfinished();
        }
    }

    private void countUnfinished() {
        if (state == State.OPEN) {
            connections.setUnfinishedBytes(
                    this, (long) lines.bufferBytes() + tls.map(TlsHandler::bufferBytes).orElse(0));
        }
    }

    /**
     * Frees the memory of the line that is arriving. A long one is skipped, because its sender may be honest, and
     * repeats it if it matters. Otherwise the connection is dropped.
     */
    void giveUpLine(String detail) {
        OptionalInt evicted =
                state == State.OPEN ? lines.evict(channel.pipeline().context(lines)) : OptionalInt.empty();
        if (evicted.isEmpty()) {
            drop(DropReason.UNFINISHED_LINES, detail);
            return;
        }
        if (evicted.getAsInt() > 0) {
            account.chargeWork(evicted.getAsInt());
            listener.lineRefused(id, LineFault.NO_ROOM, detail);
        }
        waits = false;
        channel.eventLoop().execute(this::resumeReading);
    }

    /** See {@link ReadAccounts.Account#chargeWasted}. */
    void chargeWasted(long bytes) {
        account.chargeWasted(bytes);
    }

    private void onSignal(MessageDecoder.Signal signal) {
        switch (signal) {
            case HELD -> {
                held = true;
                updateAutoRead();
            }
            case TOO_LONG -> listener.lineRefused(id, LineFault.TOO_LONG, "a line exceeds " + lines.limit() + " bytes");
        }
    }

    private void updateAutoRead() {
        channel.config().setAutoRead(state == State.CLOSING || !(held || waits));
    }

    /** Drops the connection if its path is dead; called at every {@link PathMonitor#CHECK_INTERVAL}. */
    void checkPath() {
        if (state == State.OPEN && path.filter(PathWatch::check).isPresent()) {
            isPathDead = true;
            // Discards the unsent data, which the kernel would otherwise deliver minutes late.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            drop(DropReason.DEAD_PATH, "dead path");
        }
    }

    /** Closes the connection immediately. */
    void drop(DropReason reason, String detail) {
        if (state == State.OPEN) {
            state = State.DROPPED;
            connections.stats().countDropped(reason);
            endReason = detail;
        }
        // The socket reports its end only after the tasks that are queued, which may add further answers.
        queue.clear();
        closeNow();
    }

    /** Half-closes the socket, after sending close_notify if it uses TLS. */
    private void halfClose() {
        if (tls.isPresent()) {
            var _ = tls.get().closeOutbound();
        }
        var _ = ((DuplexChannel) channel).shutdownOutput();
    }

    /** The result is ignored, because the channel reports its closure either way. */
    private void closeNow() {
        var _ = channel.close();
    }
}
