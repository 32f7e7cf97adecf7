package io.timecoin.node.rpc.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.timecoin.node.rpc.http.Route.Audience;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides who may use a route (api.md, Status).
 *
 * <p>Any web page can make a browser send requests to this port, loopback included, and those that look like a form go
 * out without a preflight. They do no harm here, whatever type of content they claim:
 *
 * <ul>
 *   <li>A browser says of each POST and WebSocket from which page it comes ({@code Origin}, {@code Sec-Fetch-Site}), which
 *       the page cannot change. Only this server's own page and those that the operator names pass.
 *   <li>Calls need a secret that the page does not know. A browser adds one by itself only after it has asked its user for
 *       a password, and it is never told to ask: no page gets the challenge of Basic authentication.
 * </ul>
 *
 * @param credentials of the node's administrators: any one of them opens everything
 * @param clients whose tokens open less
 * @param origins the web pages that may call beside the server's own, e.g. {@code https://wallet.example}; without a
 *     scheme
 *     those of every scheme
 * @param trustsLoopback whether programs on this machine may use trusted routes without a credential
 */
public record Access(
        List<BearerToken> credentials,
        ClientAccess clients,
        Set<String> origins,
        boolean trustsLoopback) {
    private static final String FETCH_SITE = "sec-fetch-site";

    private static final String OFFERED_SECRET = "bearer.";

    /** What a browser says of requests that no other site has caused. */
    private static final Set<String> NO_OTHER_SITE = Set.of("same-origin", "none");

    public Access {
        credentials = List.copyOf(credentials);
        origins = Set.copyOf(origins);
    }

    /** For administrators only. */
    public Access(List<BearerToken> credentials, Set<String> origins) {
        this(credentials, ClientAccess.NONE, origins, true);
    }

    /** Why a request to a route for this audience is refused, or nothing if it is welcome. */
    Optional<Response> refusal(Request request, Audience audience) {
        if (audience == Audience.PROBES || audience == Audience.ANYONE) {
            return Optional.empty();
        }
        boolean fromPage = isFromPage(request);
        if (fromPage && allowedOrigin(request).isEmpty()) {
            return Optional.of(
                    Response.error(
                            403,
                            "requests of web pages are not served here, unless rpc.origins names"
                                    + " the page's origin: "
                                    + request.header(HttpHeaderNames.ORIGIN)
                                            .orElse("it has none")));
        }
        if (isAdministrator(request)) {
            return Optional.empty();
        }
        if (presentsOneOf(clients.tokens().get(), request)) {
            return refusalOfClient(request, audience);
        }
        boolean trusted =
                trustsLoopback
                        && audience == Audience.TRUSTED
                        && request.client().isLoopbackAddress();
        return trusted ? Optional.empty() : Optional.of(unauthorized(fromPage));
    }

    /** Whether the request carries the node's cookie or its own token. */
    public boolean isAdministrator(Request request) {
        return presentsOneOf(credentials, request);
    }

    /** Also on loopback, where a proxy or a forwarded port delivers clients from elsewhere. */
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
                        Response.error(
                                403,
                                "this node accepts client tokens only over TLS: use https:// or wss://"))
                : Optional.empty();
    }

    private static boolean isFromPage(Request request) {
        return request.header(HttpHeaderNames.ORIGIN).isPresent()
                || request.header(FETCH_SITE)
                        .filter(site -> !NO_OTHER_SITE.contains(site))
                        .isPresent();
    }

    /** The page that sent the request, as the browser names it, if it may read the answer. */
    Optional<String> allowedOrigin(Request request) {
        return request.header(HttpHeaderNames.ORIGIN)
                .filter(origin -> origins.contains(origin) || isKnown(origin, request));
    }

    private boolean isKnown(String page, Request request) {
        return Origin.parse(page)
                .filter(origin ->
                        request.header(HttpHeaderNames.HOST).filter(origin::isOf).isPresent()
                                || origins.stream()
                                        .flatMap(named -> named(named, origin).stream())
                                        .anyMatch(origin::equals))
                .isPresent();
    }

    /** People leave the scheme out, e.g. of {@code localhost:3000}; then any is meant. */
    private static Optional<Origin> named(String text, Origin page) {
        return Origin.parse(text).or(() -> Origin.parse(page.scheme() + "://" + text));
    }

    private static boolean presentsOneOf(List<BearerToken> tokens, Request request) {
        return request.header(HttpHeaderNames.AUTHORIZATION)
                .or(() -> offeredSecret(request))
                .filter(header -> tokens.stream().anyMatch(known -> known.matches(header)))
                .isPresent();
    }

    /**
     * A page can set no header of a WebSocket's handshake but the protocols that it offers, so one of them is its
     * secret: {@code new WebSocket(url, ["jsonrpc", "bearer." + secret])}.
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
                        "present the node's RPC cookie (rpc.cookie in its data folder) or its RPC"
                                + " token: \"Authorization: Bearer <secret>\", or as the password"
                                + " of any user")
                .with("WWW-Authenticate", fromPage ? "Bearer" : "Basic realm=\"jsonrpc\", Bearer");
    }
}
