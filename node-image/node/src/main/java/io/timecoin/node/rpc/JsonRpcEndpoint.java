package io.timecoin.node.rpc;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.timecoin.node.rpc.feed.NoticeFeed;
import io.timecoin.node.rpc.feed.SubscribedClient;
import io.timecoin.node.rpc.http.AccessControl;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.http.Payload;
import io.timecoin.node.rpc.http.Request;
import io.timecoin.node.rpc.http.Response;
import io.timecoin.node.rpc.http.SocketEndpoint;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import io.timecoin.node.rpc.jsonrpc.JsonRpc.CallBudget;
import io.timecoin.node.rpc.jsonrpc.JsonRpc.Invoker;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.methods.Methods;
import io.timecoin.node.rpc.methods.NodeQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves JSON-RPC over HTTP and WebSockets. Subscriptions are available only on WebSockets. */
final class JsonRpcEndpoint {
    private final Predicate<String> served;
    private final List<Method> methods;
    private final JsonRpc plain;
    private final CallRateLimiter limit;
    private final AccessControl access;
    private final GuardedCalls calls = new GuardedCalls();
    private final NoticeFeed feed;

    JsonRpcEndpoint(RpcSettings settings, NodeQuery node, NoticeFeed feed) {
        this.served = name -> settings.methods().isEmpty() || settings.methods().contains(name);
        this.methods = Methods.of(node, served);
        this.plain = serve(SubscribedClient.unavailable());
        this.limit = new CallRateLimiter(settings.callsPerSecond(), System::nanoTime);
        this.access = settings.access();
        this.feed = feed;
    }

    private JsonRpc serve(List<Method> subscriptions) {
        return new JsonRpc(
                Stream.concat(methods.stream(), subscriptions.stream())
                        .filter(method -> served.test(method.name()))
                        .toList());
    }

    /** Handles an HTTP request regardless of its content type, because few clients declare JSON. */
    Response call(Request request) throws InterruptedException {
        Optional<String> encoding =
                request.header(HttpHeaderNames.CONTENT_ENCODING).filter(given -> !given.equalsIgnoreCase("identity"));
        if (encoding.isPresent()) {
            return Response.error(415, "unsupported Content-Encoding: " + encoding.get())
                    .with("Accept-Encoding", "identity");
        }
        Invoker invoker = calls.invoker(access.isAdministrator(request), request.memory());
        return plain.answer(request.body().toUtf8(), limit.of(request.client()), invoker)
                .map(answer -> Response.json(JsonRpc.httpStatus(answer), answer))
                .orElseGet(Response::noContent);
    }

    /** Opens the session of a WebSocket. */
    SocketEndpoint.Session open(Request handshake, MemoryBudget memory, Runnable wake) {
        SubscribedClient subscribed = new SubscribedClient(feed, memory, wake);
        return new Session(
                serve(subscribed.methods()),
                limit.of(handshake.client()),
                calls,
                access.isAdministrator(handshake),
                subscribed);
    }

    private record Session(
            JsonRpc rpc, CallBudget budget, GuardedCalls calls, boolean administrator, SubscribedClient subscribed)
            implements SocketEndpoint.Session {
        @Override
        public Optional<Payload> answer(String message, MemoryBudget.Lease memory) throws InterruptedException {
            return rpc.answer(message, budget, calls.invoker(administrator, memory)).map(Payload::of);
        }

        @Override
        public Optional<String> nextPush() {
            return subscribed.next();
        }

        @Override
        public void closed() {
            subscribed.close();
        }
    }
}
