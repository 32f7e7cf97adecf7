package io.timecoin.node.rpc.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.timecoin.node.rpc.http.Route.Audience;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Authorizes requests to routes (api.md, Status). The client's address grants nothing: a reverse proxy, a sidecar or a
 * forwarded port delivers anybody's request from loopback.
 *
 * <p>Any web page can make a browser send requests to this port, even on loopback, and form-like requests skip the CORS
 * preflight. Two checks prevent cross-site request forgery, whatever the content type:
 *
 * <ul>
 *   <li>Browsers label each POST and WebSocket with its source ({@code Origin}, {@code Sec-Fetch-Site}), which a page
 *       cannot forge. Only this server's own origin and the configured ones are allowed.
 *   <li>Calls need a secret that the page does not know. A browser adds one automatically only after prompting for a
 *       password, and pages never get the Basic authentication challenge.
 * </ul>
 *
 * @param credentials the administrator credentials, each of which grants full access
 * @param clients the client tokens, which have fewer permissions
 * @param origins the web origins allowed besides the server's own, such as {@code https://wallet.example}; one without
 *     a scheme matches every scheme
 */
public record AccessControl(List<BearerToken> credentials, ClientAccess clients, Set<String> origins) {
    private static final String FETCH_SITE = "sec-fetch-site";

    private static final String OFFERED_SECRET = "bearer.";

    /** The {@code Sec-Fetch-Site} values of requests that no other site initiated. */
    private static final Set<String> NO_OTHER_SITE = Set.of("same-origin", "none");

    public AccessControl {
        credentials = List.copyOf(credentials);
        origins = Set.copyOf(origins);
    }

    /** Creates rules without client tokens. */
    public AccessControl(List<BearerToken> credentials, Set<String> origins) {
        this(credentials, ClientAccess.NONE, origins);
    }

    /** Returns the error response for a request that may not use a route of this audience; empty if allowed. */
    Optional<Response> refusal(Request request, Audience audience) {
        if (audience == Audience.PROBES || audience == Audience.ANYONE) {
            return Optional.empty();
        }
        boolean fromPage = isFromPage(request);
        if (fromPage && allowedOrigin(request).isEmpty()) {
            return Optional.of(
                    Response.error(
                            403,
                            "cross-origin request refused; rpc.origins does not list the origin: "
                                    + request.header(HttpHeaderNames.ORIGIN).orElse("none was sent")));
        }
        if (isAdministrator(request)) {
            return Optional.empty();
        }
        if (presentsOneOf(clients.tokens().get(), request)) {
            return refusalOfClient(request, audience);
        }
        return Optional.of(unauthorized(fromPage));
    }

    /** Returns whether the request carries the node's cookie or administrator token. */
    public boolean isAdministrator(Request request) {
        return presentsOneOf(credentials, request);
    }

    private Optional<Response> refusalOfClient(Request request, Audience audience) {
        if (audience == Audience.TRUSTED) {
            return Optional.of(
                    Response.error(
                            403,
                            "a client token cannot use "
                                    + request.path()
                                    + ": present the node's own token or cookie"));
        }
        return clients.needsTls() && !request.encrypted()
                ? Optional.of(
                        Response.error(403, "this node accepts client tokens only over TLS: use https:// or wss://"))
                : Optional.empty();
    }

    private static boolean isFromPage(Request request) {
        return request.header(HttpHeaderNames.ORIGIN).isPresent()
                || request.header(FETCH_SITE).filter(site -> !NO_OTHER_SITE.contains(site)).isPresent();
    }

    /** Returns the request's {@code Origin} header if that origin may read the response. */
    Optional<String> allowedOrigin(Request request) {
        return request.header(HttpHeaderNames.ORIGIN)
                .filter(origin -> origins.contains(origin) || isKnown(origin, request));
    }

    private boolean isKnown(String page, Request request) {
        return Origin.parse(page)
                .filter(origin ->
                        request.header(HttpHeaderNames.HOST).filter(origin::matchesHost).isPresent()
                                || origins.stream()
                                        .flatMap(named -> named(named, origin).stream())
                                        .anyMatch(origin::equals))
                .isPresent();
    }

    /** A configured origin without a scheme, such as {@code localhost:3000}, matches any scheme. */
    private static Optional<Origin> named(String text, Origin page) {
        return Origin.parse(text).or(() -> Origin.parse(page.scheme() + "://" + text));
    }

    private static boolean presentsOneOf(List<BearerToken> tokens, Request request) {
        Optional<String> presented = request.header(HttpHeaderNames.AUTHORIZATION).or(() -> offeredSecret(request));
        for (BearerToken known : tokens) {
            if (presented.isPresent() && known.matches(presented.get())) {
                return true;
            }
        }
        return false;
    }

    /**
     * A page cannot set WebSocket handshake headers other than the subprotocols, so it passes its secret as one: {@code
     * new WebSocket(url, ["jsonrpc", "bearer." + secret])}.
     */
    private static Optional<String> offeredSecret(Request request) {
        return request.header(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL).stream()
                .flatMap(offers -> Stream.of(offers.split(",")))
                .map(String::strip)
                .filter(offer -> offer.startsWith(OFFERED_SECRET))
                .map(offer -> "Bearer " + offer.substring(OFFERED_SECRET.length()))
                .findFirst();
    }

    private static Response unauthorized(boolean fromPage) {
        return Response.error(
                        401,
                        "present the node's RPC cookie (rpc.cookie in its data directory) or its RPC"
                                + " token: \"Authorization: Bearer <secret>\", or as the password"
                                + " of any user")
                .with("WWW-Authenticate", fromPage ? "Bearer" : "Basic realm=\"jsonrpc\", Bearer");
    }
}
