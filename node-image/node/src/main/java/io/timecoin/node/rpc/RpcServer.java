package io.timecoin.node.rpc;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.timecoin.node.rpc.feed.NoticeFeed;
import io.timecoin.node.rpc.http.AccessControl;
import io.timecoin.node.rpc.http.HttpLimits;
import io.timecoin.node.rpc.http.HttpServer;
import io.timecoin.node.rpc.http.Router;
import io.timecoin.node.rpc.http.SocketRoute;
import io.timecoin.node.rpc.methods.NodeQuery;
import io.timecoin.node.rpc.tls.ServerCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Starts a node's RPC server: {@code /status}, {@code /health}, {@code /metrics} and JSON-RPC (api.md, Status). */
public final class RpcServer {
    private RpcServer() {}

    /**
     * Starts the server.
     *
     * @param feed the source of notifications for subscribers
     * @throws IOException if the address cannot be bound; the message names it, the cause and the fix
     */
    public static HttpServer start(
            RpcSettings settings, NodeQuery node, NoticeFeed feed, PrometheusMeterRegistry registry)
            throws IOException {
        JsonRpcEndpoint jsonRpc = new JsonRpcEndpoint(settings, node, feed);
        Router router =
                new Router(
                        new Endpoints(node, registry).routes(jsonRpc),
                        List.of(new SocketRoute("/ws", jsonRpc::open)),
                        settings.access());
        HttpServer rpc = listen(settings.listen(), settings.limits(), router, settings.tls());
        Gauge.builder("time.node.rpc.buffered", rpc::bufferedBytes)
                .description("Bytes of requests and answers that are buffered for clients")
                .baseUnit("bytes")
                .register(registry);
        return rpc;
    }

    /**
     * Starts a minimal server for a node that cannot start yet, so that it passes its liveness probe.
     *
     * @param tls the certificate that the started node will have, so that its clients can read the reason
     * @param wait what the node waits for now
     * @throws IOException as {@link #start}
     */
    public static HttpServer startWaiting(
            InetSocketAddress listen, Supplier<Optional<ServerCertificate>> tls, Supplier<StartWait> wait)
            throws IOException {
        AccessControl nobody = new AccessControl(List.of(), Set.of());
        return listen(listen, HttpLimits.DEFAULT, new Router(Endpoints.waiting(wait), List.of(), nobody), tls);
    }

    private static HttpServer listen(
            InetSocketAddress address, HttpLimits limits, Router router, Supplier<Optional<ServerCertificate>> tls)
            throws IOException {
        try {
            return HttpServer.start(address, limits, router, tls);
        } catch (IOException e) {
            throw new IOException(
                    "RPC " + e.getMessage() + ". Stop the program that holds the port, or configure another.", e);
        }
    }
}
