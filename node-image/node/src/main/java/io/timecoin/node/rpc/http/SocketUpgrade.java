package io.timecoin.node.rpc.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.util.Optional;

/** Upgrades an HTTP connection to a WebSocket (RFC 6455). */
final class SocketUpgrade {
    private static final String VERSION = WebSocketVersion.V13.toHttpHeaderValue();

    /** The subprotocol, for clients that offer any: a browser closes the socket if the server selects none. */
    private static final String SUBPROTOCOL = "jsonrpc";

    /** Messages per flush, because a single payment produces several notifications. */
    private static final int FLUSH_BATCH = 64;

    private SocketUpgrade() {}

    static boolean isRequested(HttpRequest head) {
        return head.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /** Returns a 426 (Upgrade Required) response. */
    static Response required(String message) {
        return Response.error(426, message)
                .with("Connection", "upgrade")
                .with("Upgrade", "websocket")
                .with("Sec-WebSocket-Version", VERSION);
    }

    /** Returns an error response if an upgrade request is not a valid WebSocket handshake. */
    static Optional<Response> fault(HttpRequest head) {
        String version = head.headers().get(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "none");
        if (!version.equals(VERSION)) {
            return Optional.of(required("the WebSocket version must be " + VERSION + ", not " + version));
        }
        if (!head.method().equals(HttpMethod.GET) || !head.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)) {
            return Optional.of(Response.error(400, "a WebSocket handshake needs GET and a Sec-WebSocket-Key"));
        }
        return Optional.empty();
    }

    /**
     * Completes a valid handshake and replaces the HTTP handler with the WebSocket handlers. Runs on the I/O thread.
     */
    static void perform(
            Channel channel, HttpRequest head, Request handshake, SocketEndpoint endpoint, ServerContext server) {
        HttpLimits limits = server.limits();
        var request =
                new DefaultFullHttpRequest(
                        head.protocolVersion(),
                        head.method(),
                        head.uri(),
                        Unpooled.EMPTY_BUFFER,
                        head.headers(),
                        EmptyHttpHeaders.INSTANCE);
        var handshaker = new WebSocketServerHandshaker13(head.uri(), SUBPROTOCOL, false, limits.bodyBytes());
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.remove(HttpServerKeepAliveHandler.class);
        var _ = handshaker.handshake(channel, request);
        pipeline.addFirst(new FlushConsolidationHandler(FLUSH_BATCH, true));
        IncomingMessages incoming = new IncomingMessages(server.memory(), limits.answerTimeout());
        pipeline.addAfter(PacedWrites.NAME, "incoming", incoming);
        String requests = pipeline.context(RequestHandler.class).name();
        pipeline.addBefore(requests, "idle", WebSocketHandler.idleHandler());
        pipeline.addBefore(requests, "messages", new WebSocketFrameAggregator(limits.bodyBytes()));
        pipeline.replace(
                RequestHandler.class, "socket", new WebSocketHandler(channel, handshake, endpoint, incoming, server));
        channel.config().setAutoRead(true);
    }
}
