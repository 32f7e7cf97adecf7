package io.timecoin.node.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelMatchers;
import io.netty.channel.group.DefaultChannelGroup;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PathMonitor;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Manages the sockets between this node and its peers. All methods are thread-safe and, except {@link #listen()} and
 * {@link #shutdown()}, non-blocking. Operations on one connection run in call order.
 */
public final class PeerNetwork {
    private static final int BACKLOG = 512;
    private static final long SHUTDOWN_MILLIS = 2_000;

    /** Sizes a small buffer pool: 64 KiB chunks hold the read buffers, and longer messages bypass the pool. */
    private static final int PAGE_BYTES = 8_192;

    private static final int MAX_ORDER = 3;

    private final NetworkSettings settings;
    private final MessageCodec codec;
    private final PeerNetworkListener listener;
    private final Transport transport = Transport.best();
    private final EventLoopGroup group = transport.newLoop("p2p");
    private final EventLoop loop = group.next();

    /** Heap buffers are pooled too, because TLS takes one of 16 KiB for every record, however short. */
    private final ByteBufAllocator allocator =
            new PooledByteBufAllocator(
                    true,
                    /* nHeapArena= */ 1,
                    /* nDirectArena= */ 1,
                    PAGE_BYTES,
                    MAX_ORDER,
                    PooledByteBufAllocator.defaultSmallCacheSize(),
                    PooledByteBufAllocator.defaultNormalCacheSize(),
                    false);

    private final OpenConnections connections;
    private final LineParser parser;
    private final FutureTask<LinkEncryption> encryption = new FutureTask<>(LinkEncryption::create);
    private final ChannelGroup channels = new DefaultChannelGroup(loop);
    private long lastConnection;

    /** Creates a network that has no connections and is not listening yet. */
    public PeerNetwork(NetworkSettings settings, MessageCodec codec, PeerNetworkListener listener) {
        this(settings, codec, listener, LineParser.newThread());
    }

    /**
     * @param background parses long lines
     */
    PeerNetwork(NetworkSettings settings, MessageCodec codec, PeerNetworkListener listener, Executor background) {
        this.settings = settings;
        this.codec = codec;
        this.listener = listener;
        this.connections =
                new OpenConnections(
                        settings, new ReadAccounts(new IoThread()), new AnswerAccounts(this::onLoop), listener);
        this.parser = new LineParser(codec, connections.stats(), background);
        long interval = PathMonitor.CHECK_INTERVAL.toMillis();
        // With a fixed delay, so that a starved thread does not run the checks it missed in a
        // burst.
        var _ =
                loop.scheduleWithFixedDelay(
                        () -> {
                            connections.all().forEach(PeerConnection::checkPath);
                            connections.answers().check();
                        },
                        interval,
                        interval,
                        TimeUnit.MILLISECONDS);
    }

    /**
     * Starts accepting connections.
     *
     * @return the bound address, with the actual port
     * @throws IOException if the address cannot be bound; the message names it and the cause
     */
    public InetSocketAddress listen() throws IOException {
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(group)
                        .channel(transport.serverChannel())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(ChannelOption.ALLOCATOR, allocator)
                        .childHandler(Transport.onInit(this::acceptFrom))
                        .bind(settings.listen())
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen for peers on %s port %d: %s"
                            .formatted(
                                    settings.listen().getHostString(),
                                    settings.listen().getPort(),
                                    bound.cause().getMessage()),
                    bound.cause());
        }
        channels.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    /** Connects to a peer, and reports the connection or the failure to the listener. */
    public void dial(PeerAddress address) {
        // DNS resolution may block for seconds.
        Thread.ofVirtual().name("resolve").start(() -> resolveAndConnect(address));
    }

    /**
     * Batches several calls of this object on the I/O thread, which then wakes once and flushes each encrypted
     * connection once. The calls must not block, and a later direct call may overtake them.
     */
    public void batch(Runnable calls) {
        onLoop(calls);
    }

    /** Queues a message for one peer; does nothing if the connection is closed. */
    public void send(ConnectionId connection, Message message) {
        sendAll(List.of(connection), message);
    }

    private static void send(PeerConnection peer, Message message, byte[] line, int receivers) {
        if (message.repeatsUntilDecided() && peer.hasQueued(line)) {
            return;
        }
        if (receivers == 1) {
            peer.send(line);
        } else {
            peer.sendShared(line);
        }
    }

    /** Queues a message for several peers, serializing it once per encoding. */
    public void sendAll(Collection<ConnectionId> receivers, Message message) {
        List<ConnectionId> targets = List.copyOf(receivers);
        onLoop(() -> {
            Map<Encoding, byte[]> encoded = new EnumMap<>(Encoding.class);
            for (ConnectionId target : targets) {
                connections
                        .find(target)
                        .filter(PeerConnection::isOpen)
                        .ifPresent(peer ->
                                send(
                                        peer,
                                        message,
                                        encoded.computeIfAbsent(peer.encoding(), form -> encode(message, form)),
                                        targets.size()));
            }
        });
    }

    /**
     * Upgrades a connection to TLS; the accepting side first sends a last plaintext message. The listener is notified
     * on completion.
     */
    public void encrypt(ConnectionId connection, Optional<Message> lastInTheClear) {
        onLoop(() ->
                connections
                        .find(connection)
                        .ifPresent(peer ->
                                peer.encrypt(lastInTheClear.map(last -> encode(last, Encoding.JSON)), encryption())));
    }

    /** Initializes TLS in the background, so that the first connection need not wait for it. */
    public void prepareEncryption() {
        Thread.ofPlatform().daemon().name("tls").start(encryption);
    }

    private LinkEncryption encryption() {
        encryption.run();
        try {
            return encryption.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("connections cannot be encrypted", e);
        }
    }

    /**
     * Applies the result of a completed handshake.
     *
     * @param lineBytes the size limit of messages from the peer
     * @param encoding the encoding of messages to the peer
     * @param key the identity that the peer has proved; a reference node has none
     */
    public void handshakeDone(ConnectionId connection, int lineBytes, Encoding encoding, Optional<NodeId> key) {
        onLoop(() -> connections.find(connection).ifPresent(peer -> peer.allowLines(lineBytes, encoding, key)));
    }

    /** Charges a peer of the pool for a long payment that was of no use, and whose line and heap had this size. */
    public void chargeWasted(ConnectionId connection, long bytes) {
        onLoop(() -> connections.find(connection).ifPresent(peer -> peer.chargeWasted(bytes)));
    }

    /** Flushes the queue and closes the connection gracefully; the listener gets no further events for it. */
    public void close(ConnectionId connection) {
        onLoop(() -> connections.find(connection).ifPresent(PeerConnection::close));
    }

    /** Returns the live socket statistics; always the same object. */
    public SocketStats stats() {
        return connections.stats();
    }

    /** Closes all connections gracefully, within the close deadline, and stops the I/O thread. */
    public void shutdown() {
        channels.close(ChannelMatchers.isServerChannel()).awaitUninterruptibly();
        // Queued in two hops like the calls of the last tick, so as not to overtake them.
        batch(() -> connections.all().forEach(peer -> close(peer.id)));
        channels.newCloseFuture().awaitUninterruptibly(settings.closeDeadline().toMillis() + SHUTDOWN_MILLIS);
        group.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    private void resolveAndConnect(PeerAddress address) {
        try {
            connect(address, InetAddress.getByName(address.host()));
        } catch (UnknownHostException e) {
            onLoop(() -> dialFailed(address, e));
        }
    }

    private void connect(PeerAddress address, InetAddress host) {
        new Bootstrap()
                .group(loop)
                .channel(transport.channel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) settings.connectTimeout().toMillis())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.ALLOCATOR, allocator)
                .handler(Transport.onInit(channel -> install(channel, Direction.OUTBOUND, address)))
                .connect(host, address.port())
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        dialFailed(address, connected.cause());
                    }
                });
    }

    private void dialFailed(PeerAddress address, Throwable cause) {
        if (NetworkErrors.isUnanswered(cause)) {
            listener.dialUnanswered(address, NetworkErrors.describe(cause));
        } else {
            listener.dialFailed(address, NetworkErrors.describe(cause));
        }
    }

    private void acceptFrom(Channel channel) {
        // The address is unavailable if the peer has already disconnected.
        if (channel.remoteAddress() instanceof InetSocketAddress remote) {
            String host = remote.getAddress().getHostAddress();
            install(channel, Direction.INBOUND, new PeerAddress(host, remote.getPort()));
        } else {
            var _ = channel.close();
        }
    }

    private void install(Channel channel, Direction direction, PeerAddress remote) {
        channels.add(channel);
        new PeerConnection(
                        new ConnectionId(++lastConnection),
                        direction,
                        remote,
                        channel,
                        connections,
                        settings,
                        parser,
                        listener)
                .install();
    }

    private byte[] encode(Message message, Encoding encoding) {
        return Framing.frame(codec.encode(message, encoding), encoding);
    }

    private final class IoThread implements ReadAccounts.Scheduler {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public void after(long nanos, Runnable task) {
            onLoop(
                    nanos == 0
                            ? task
                            : () -> {
                                var _ = loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
                            });
        }
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            // The network has shut down, so there is no peer to send to.
        }
    }
}
