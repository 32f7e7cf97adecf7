package io.timecoin.node.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Handles one HTTP connection's requests in sequence, dispatching each to a virtual thread. */
final class RequestHandler extends SimpleChannelInboundHandler<HttpObject> {
    private sealed interface State {
        /** Waiting for a request, or for the rest of its headers. */
        record Waiting() implements State {}

        record Receiving(IncomingRequest request) implements State {}

        /** The request was rejected; the rest of its body is discarded so that the client can read the error. */
        record Discarding() implements State {}

        /**
         * @param number distinguishes this request's response from a late response to an earlier one
         */
        record Answering(long number, Future<?> work) implements State {}

        /** Writing the response; the next request is read only when that completes. */
        record Sending() implements State {}

        /** The last response was sent; further input is ignored. */
        record Closing() implements State {}
    }

    private final ServerContext server;
    private final HttpLimits limits;
    private final Router router;
    private final HttpConnections connections;

    private State state = new State.Waiting();
    private MemoryBudget.Lease memory;
    private long requests;
    private @Nullable ScheduledFuture<?> deadline;

    RequestHandler(ServerContext server) {
        this.server = server;
        this.limits = server.limits();
        this.router = server.router();
        this.connections = server.connections();
        this.memory = server.memory().lease();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (connections.admit(context.channel(), client(context))) {
            arm(context, limits.requestTimeout());
        } else {
            refuse(context, Response.busy("all " + limits.connections() + " connections are busy"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        connections.closed(context.channel());
        memory.close();
        disarm();
        if (state instanceof State.Answering answering) {
            answering.work().cancel(true);
        }
        state = new State.Closing();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (state instanceof State.Closing) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            if (state instanceof State.Discarding) {
                close(context);
            } else {
                refuse(context, malformed(part.decoderResult().cause()));
            }
            return;
        }
        if (part instanceof HttpRequest head) {
            IncomingRequest.fault(head).ifPresentOrElse(fault -> refuse(context, fault), () -> begin(context, head));
        }
        if (part instanceof HttpContent content && state instanceof State.Receiving(IncomingRequest request)) {
            request.append(content.content()).ifPresent(refusal -> discard(context, refusal));
        }
        if (part instanceof LastHttpContent) {
            context.channel().config().setAutoRead(false);
            if (state instanceof State.Receiving(IncomingRequest request)) {
                dispatch(context, request);
            } else if (state instanceof State.Discarding) {
                send(context, LastHttpContent.EMPTY_LAST_CONTENT);
            }
        }
    }

    /** Checks the credential before buffering any of the body. */
    private void begin(ChannelHandlerContext context, HttpRequest head) {
        boolean encrypted = context.pipeline().get(SslHandler.class) != null;
        var incoming = new IncomingRequest(head, client(context), encrypted, memory, limits.bodyBytes());
        Request request = incoming.withoutBody();
        Optional<Response> refusal = router.refusal(request);
        if (refusal.isEmpty() && router.takesBody(request)) {
            refusal = incoming.keepBody();
        }
        state = new State.Receiving(incoming);
        if (!HttpUtil.is100ContinueExpected(head)) {
            refusal.ifPresent(response -> discard(context, response));
        } else if (refusal.isPresent()) {
            refuse(context, refusal.get());
        } else {
            var _ =
                    context.writeAndFlush(
                            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    /** Sends the error response now, but defers its end, which may close the connection, until the request ends. */
    private void discard(ChannelHandlerContext context, Response refusal) {
        state = new State.Discarding();
        memory.close();
        FullHttpResponse whole = encode(refusal);
        var _ = context.write(new DefaultHttpResponse(whole.protocolVersion(), whole.status(), whole.headers()));
        var _ = context.writeAndFlush(new DefaultHttpContent(whole.content()));
    }

    private void dispatch(ChannelHandlerContext context, IncomingRequest incoming) {
        Request request = incoming.complete();
        if (SocketUpgrade.isRequested(incoming.head())) {
            upgrade(context, incoming.head(), incoming.withoutBody());
        } else if (connections.tryBeginRequest(context.channel(), router.audience(request))) {
            answer(context, request);
        } else {
            send(context, encode(Response.busy("too many requests are in progress")));
        }
    }

    private void answer(ChannelHandlerContext context, Request request) {
        long number = ++requests;
        Future<?> work =
                server.workers()
                        .submit(() -> {
                            Response response = router.answer(request);
                            context.executor().execute(() -> answered(context, number, response));
                            return response;
                        });
        state = new State.Answering(number, work);
        arm(context, limits.answerTimeout());
    }

    private void upgrade(ChannelHandlerContext context, HttpRequest head, Request request) {
        state = new State.Closing();
        memory.close();
        disarm();
        switch (router.upgrade(request)) {
            case Router.Upgrade.Refused(Response refusal) -> refuse(context, refusal);
            case Router.Upgrade.Accepted(SocketEndpoint endpoint) -> {
                Optional<Response> fault = SocketUpgrade.fault(head);
                if (fault.isPresent()) {
                    refuse(context, fault.get());
                } else if (connections.tryUpgrade(context.channel())) {
                    SocketUpgrade.perform(context.channel(), head, request, endpoint, server);
                } else {
                    refuse(context, Response.busy(limits.webSockets() + " WebSockets are open"));
                }
            }
        }
    }

    private void answered(ChannelHandlerContext context, long number, Response response) {
        if (state instanceof State.Answering answering && answering.number() == number) {
            memory.resize(response.body().length());
            connections.markIdle(context.channel());
            FullHttpResponse encoded = encode(response);
            HttpUtil.setKeepAlive(encoded, !connections.isDraining());
            send(context, encoded);
        }
    }

    private void send(ChannelHandlerContext context, LastHttpContent end) {
        state = new State.Sending();
        arm(context, limits.requestTimeout());
        var _ = context.writeAndFlush(end).addListener(write -> sent(context, write.isSuccess()));
    }

    private void sent(ChannelHandlerContext context, boolean success) {
        memory.close();
        if (success && context.channel().isActive()) {
            memory = server.memory().lease();
            state = new State.Waiting();
            arm(context, limits.requestTimeout());
            // Deferred, because pipelined requests that are rejected at once would recurse.
            context.executor().execute(() -> context.channel().config().setAutoRead(true));
        } else {
            close(context);
        }
    }

    private void expired(ChannelHandlerContext context) {
        switch (state) {
            case State.Waiting(), State.Discarding(), State.Sending(), State.Closing() -> close(context);
            case State.Receiving(_) ->
                    refuse(
                            context,
                            Response.error(
                                    408,
                                    "the request was not complete within "
                                            + limits.requestTimeout().toSeconds()
                                            + " s"));
            case State.Answering(long number, Future<?> work) -> {
                work.cancel(true);
                answered(
                        context,
                        number,
                        Response.error(
                                503, "the node did not answer within " + limits.answerTimeout().toSeconds() + " s"));
            }
        }
    }

    private static InetAddress client(ChannelHandlerContext context) {
        return ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
    }

    private void refuse(ChannelHandlerContext context, Response response) {
        state = new State.Closing();
        memory.close();
        arm(context, limits.requestTimeout());
        FullHttpResponse last = encode(response);
        HttpUtil.setKeepAlive(last, false);
        var _ = context.writeAndFlush(last).addListener(ChannelFutureListener.CLOSE);
    }

    private static Response malformed(Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException _ -> Response.error(414, "the request line is too long");
            case TooLongHttpHeaderException _ -> Response.error(431, "the headers are too long or too many");
            default -> Response.error(400, "malformed HTTP request: " + cause.getMessage());
        };
    }

    private static FullHttpResponse encode(Response response) {
        ByteBuf body = response.body().toBuffer();
        var encoded =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()), body);
        if (!response.contentType().isEmpty()) {
            encoded.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, response.contentType())
                    .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        }
        encoded.headers().set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
        response.headers().forEach(encoded.headers()::set);
        return encoded;
    }

    private void arm(ChannelHandlerContext context, Duration limit) {
        disarm();
        deadline = context.executor().schedule(() -> expired(context), limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void disarm() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    /** The client disconnected mid-request, which is not actionable and so is not logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(context);
    }

    private static void close(ChannelHandlerContext context) {
        var _ = context.close();
    }
}
