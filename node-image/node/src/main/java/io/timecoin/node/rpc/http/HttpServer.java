package io.timecoin.node.rpc.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.flow.FlowControlHandler;
import io.timecoin.node.net.Transport;
import io.timecoin.node.rpc.tls.ServerCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** An HTTP/1.1 and WebSocket server with one I/O thread, which handles each request on a virtual thread. */
public final class HttpServer implements AutoCloseable {
    /** Connections that the kernel holds until they are accepted; the loop accepts within microseconds. */
    private static final int BACKLOG = 128;

    /** Longest wait for responses in progress when the server closes, in milliseconds. */
    private static final long SHUTDOWN_MILLIS = 2_000;

    private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(20);

    /** Bytes per read. This bounds pipelined requests, which are decoded ahead of their turn. */
    private static final int READ_BYTES = 4_096;

    /** Consecutive reads of one connection before the others get their turn. */
    private static final int MAX_CONSECUTIVE_READS = 16;

    /** Kept small, because the whole kernel buffer is decoded at once when a client closes its connection. */
    private static final int RECEIVE_BUFFER_BYTES = 256 * 1_024;

    /** Longest request line, in bytes: the longest path here has 15. */
    private static final int MAX_REQUEST_LINE = 4_096;

    /** All header lines together, in bytes: the usual limit of HTTP servers. */
    private static final int MAX_HEADERS = 8_192;

    private final EventLoopGroup loop;
    private final ServerContext context;
    private final Channel channel;

    private HttpServer(EventLoopGroup loop, ServerContext context, Channel channel) {
        this.loop = loop;
        this.context = context;
        this.channel = channel;
    }

    /**
     * Starts the server.
     *
     * @param listen port 0 selects an ephemeral port
     * @param tls the certificate for a new connection, if TLS is served alongside plain HTTP; must not block
     * @throws IOException if the address cannot be bound; the message names it and the cause
     */
    public static HttpServer start(
            InetSocketAddress listen, HttpLimits limits, Router router, Supplier<Optional<ServerCertificate>> tls)
            throws IOException {
        Transport transport = Transport.best();
        EventLoopGroup loop = transport.newLoop("rpc");
        ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
        ServerContext context = new ServerContext(limits, router, workers);
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loop)
                        .channel(transport.serverChannel())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        // A pool would only retain memory, and direct memory is reserved for peers.
                        .childOption(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false))
                        .childOption(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                        .childOption(
                                ChannelOption.RECVBUF_ALLOCATOR,
                                new FixedRecvByteBufAllocator(READ_BYTES).maxMessagesPerRead(MAX_CONSECUTIVE_READS))
                        .childOption(
                                ChannelOption.WRITE_BUFFER_WATER_MARK,
                                new WriteBufferWaterMark(PacedWrites.SLICE_BYTES, 2 * PacedWrites.SLICE_BYTES))
                        .childHandler(Transport.onInit(channel -> addHandlers(channel, context, tls)))
                        .bind(listen)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            stop(loop, workers);
            throw new IOException(
                    "cannot listen on "
                            + listen.getHostString()
                            + " port "
                            + listen.getPort()
                            + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        return new HttpServer(loop, context, bound.channel());
    }

    /** Returns the bound address, with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) channel.localAddress();
    }

    /** Returns the bytes of requests and responses currently buffered for clients. */
    public long bufferedBytes() {
        return context.memory().used();
    }

    /**
     * Closes each connection after its next response, so that clients reconnect elsewhere, and waits until calls have
     * ceased. The server keeps serving.
     *
     * @param quiet the time without a call that shows that load balancers have dropped this server
     * @param atMost how long to wait in total
     */
    public void drain(Duration quiet, Duration atMost) throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        context.connections().drain();
        while (System.nanoTime() - context.connections().lastCall() < quiet.toNanos()
                && System.nanoTime() - deadline < 0) {
            Thread.sleep(DRAIN_POLL_INTERVAL);
        }
    }

    /** Stops listening, interrupts the requests in progress and closes all connections. */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
        stop(loop, context.workers());
    }

    private static void stop(EventLoopGroup loop, ExecutorService workers) {
        workers.shutdownNow();
        loop.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }

    /** Builds a connection's pipeline: optional TLS, HTTP/1.1, keep-alive, one request at a time. */
    private static void addHandlers(Channel channel, ServerContext context, Supplier<Optional<ServerCertificate>> tls) {
        tls.get().map(ServerCertificate::newHandler).ifPresent(channel.pipeline()::addLast);
        channel.pipeline()
                .addLast(PacedWrites.NAME, new PacedWrites())
                .addLast(
                        new HttpServerCodec(
                                new HttpDecoderConfig()
                                        .setMaxInitialLineLength(MAX_REQUEST_LINE)
                                        .setMaxHeaderSize(MAX_HEADERS)
                                        .setHeadersFactory(new BoundedHeaders())
                                        .setTrailersFactory(new BoundedHeaders())))
                .addLast(new HttpServerKeepAliveHandler())
                .addLast(new FlowControlHandler())
                .addLast(new RequestHandler(context));
    }
}
