package io.timecoin.node.rpc.http;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes requests, authorizes them, and converts failures to error responses. */
public final class Router {
    private static final Logger LOG = LoggerFactory.getLogger("rpc");
    private static final String OPTIONS = "OPTIONS";

    /** The request target of a server-wide OPTIONS request. */
    private static final String WHOLE_SERVER = "*";

    private final List<Route> routes;
    private final List<SocketRoute> sockets;
    private final AccessControl access;

    public Router(List<Route> routes, List<SocketRoute> sockets, AccessControl access) {
        this.routes = List.copyOf(routes);
        this.sockets = List.copyOf(sockets);
        this.access = access;
    }

    /** The outcome of a WebSocket upgrade request. */
    sealed interface Upgrade {
        record Accepted(SocketEndpoint endpoint) implements Upgrade {}

        record Refused(Response response) implements Upgrade {}
    }

    /** Routes and authorizes a WebSocket upgrade request. */
    Upgrade upgrade(Request request) {
        Optional<SocketRoute> found = sockets.stream().filter(socket -> socket.path().equals(request.path())).findAny();
        if (found.isEmpty()) {
            return new Upgrade.Refused(notFound(request));
        }
        return access.refusal(request, Route.Audience.AUTHENTICATED)
                .<Upgrade>map(Upgrade.Refused::new)
                .orElseGet(() -> new Upgrade.Accepted(found.get().endpoint()));
    }

    /** Handles a request that has passed {@link #refusal}. An exception in the handler becomes status 500. */
    Response answer(Request request) throws InterruptedException {
        return withCors(request, respond(request));
    }

    /** Returns an error response if the headers alone fail authorization, so that the body need not be read. */
    Optional<Response> refusal(Request request) {
        return access.refusal(request, audience(request)).map(refusal -> withCors(request, refusal));
    }

    /** Returns whether the request's route reads a body. */
    boolean takesBody(Request request) {
        return find(request).filter(route -> route.method().equals("POST")).isPresent();
    }

    /** Returns whether the credential that opened a WebSocket is still valid. */
    boolean isStillAuthorized(Request handshake) {
        return access.refusal(handshake, Route.Audience.AUTHENTICATED).isEmpty();
    }

    private Response withCors(Request request, Response response) {
        return access.allowedOrigin(request)
                .map(origin -> response.with("Access-Control-Allow-Origin", origin).varyingWith("Origin"))
                .orElse(response);
    }

    /** Returns the access level of the request's route; public if there is no such route. */
    Route.Audience audience(Request request) {
        return find(request).map(Route::audience).orElse(Route.Audience.ANYONE);
    }

    private Response respond(Request request) throws InterruptedException {
        Optional<Route> found = find(request);
        return found.isPresent() ? invoke(found.get(), request) : withoutRoute(request);
    }

    /** HEAD uses the GET route; the codec omits the body. */
    private Optional<Route> find(Request request) {
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        return routes.stream()
                .filter(route -> route.path().equals(request.path()))
                .filter(route -> route.method().equals(method))
                .findAny();
    }

    private static Response invoke(Route route, Request request) throws InterruptedException {
        try {
            return route.endpoint().answer(request);
        } catch (RuntimeException e) {
            LOG.error("internal error while handling {}", route, e);
            return Response.error(500, "internal error: see the node's log");
        }
    }

    private Response withoutRoute(Request request) {
        List<Route> onPath = routes.stream().filter(route -> route.path().equals(request.path())).toList();
        if (!onPath.isEmpty()) {
            return otherMethod(request, onPath);
        }
        if (sockets.stream().anyMatch(socket -> socket.path().equals(request.path()))) {
            return SocketUpgrade.required(request.path() + " is a WebSocket: send an upgrade request");
        }
        return request.path().equals(WHOLE_SERVER) && request.method().equals(OPTIONS)
                ? options(request, routes)
                : notFound(request);
    }

    private Response notFound(Request request) {
        return Response.error(
                404,
                "not found: " + request.path(),
                Stream.concat(routes.stream().map(Route::toString), sockets.stream().map(SocketRoute::toString))
                        .toList());
    }

    private Response otherMethod(Request request, List<Route> onPath) {
        return request.method().equals(OPTIONS)
                ? options(request, onPath)
                : Response.error(
                                405,
                                request.method() + " is not allowed on " + request.path(),
                                onPath.stream().map(Route::toString).toList())
                        .with("Allow", methods(onPath));
    }

    /** Handles OPTIONS, including the CORS preflight that a browser sends before a cross-origin call. */
    private Response options(Request request, List<Route> routes) {
        String methods = methods(routes);
        Response answer = Response.noContent().with("Allow", methods);
        return access.allowedOrigin(request).isEmpty()
                ? answer
                : answer.with("Access-Control-Allow-Methods", methods)
                        .with("Access-Control-Allow-Headers", "Authorization, Content-Type");
    }

    private static String methods(List<Route> routes) {
        return Stream.concat(
                        routes.stream()
                                .map(Route::method)
                                .flatMap(
                                        method -> method.equals("GET") ? Stream.of(method, "HEAD") : Stream.of(method)),
                        Stream.of(OPTIONS))
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
