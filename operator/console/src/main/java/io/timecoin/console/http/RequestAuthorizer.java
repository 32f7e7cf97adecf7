package io.timecoin.console.http;

import com.sun.net.httpserver.HttpExchange;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Authorizes requests. Any web page can make a browser send requests to this port, so the {@code Host} and {@code
 * Origin} headers are checked, and a change also needs the key, which other pages do not know.
 *
 * @param key the key that authorizes changes
 * @param hosts the allowed host names, in addition to localhost and IP addresses
 */
record RequestAuthorizer(String key, Set<String> hosts) {
    /** Hosts that DNS rebinding cannot produce. Load balancers check health by IP address, or with no host at all. */
    private static final Pattern NOT_FROM_DNS =
            Pattern.compile("localhost|[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]|");

    /** Carries the key where a proxy uses {@code Authorization} for its own login. */
    private static final String KEY_HEADER = "X-Console-Key";

    /** Returns the error response for a rejected request; empty if the request is allowed. */
    Optional<HttpReply> refusal(HttpExchange exchange) {
        String host = Exchanges.header(exchange, "Host");
        String name = host.replaceFirst(":[0-9]{1,5}$", "").toLowerCase(Locale.ROOT);
        if (!NOT_FROM_DNS.matcher(name).matches() && !hosts.contains(name)) {
            return refused(
                    403,
                    "the console does not answer as \"%s\": use localhost, or on a cluster add the name to spec.console.hosts, or in the testnet container to TIME_TESTNET_CONSOLE_HOSTS"
                            .formatted(host));
        }
        String origin = Exchanges.header(exchange, "Origin");
        // A proxy may rewrite Host, but only the browser can set Sec-Fetch-Site.
        boolean ownPage =
                Exchanges.header(exchange, "Sec-Fetch-Site").equals("same-origin")
                        || origin.equals("http://" + host)
                        || origin.equals("https://" + host);
        if (!origin.isEmpty() && !ownPage) {
            return refused(403, "the console answers its own pages only, not those of " + origin);
        }
        String method = exchange.getRequestMethod();
        if (method.equals("GET") || method.equals("HEAD")) {
            return Optional.empty();
        }
        if (!method.equals("POST")) {
            return refused(405, method + " is not allowed: use GET to read or POST to make a change");
        }
        return Exchanges.hasSecret(exchange, KEY_HEADER, key) || Exchanges.hasBearerToken(exchange, key)
                ? Optional.empty()
                : refused(401, "changes need the console key: open the URL that timenet console prints");
    }

    private static Optional<HttpReply> refused(int status, String message) {
        return Optional.of(HttpReply.error(status, message));
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "RequestAuthorizer";
    }
}
