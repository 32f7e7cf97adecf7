package io.timecoin.node.rpc.http;

import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * A web origin (RFC 6454), normalized to lower case with an explicit port.
 *
 * @param host in brackets if it is an IPv6 address
 */
record Origin(String scheme, String host, int port) {
    private static final String LOCALHOST = "localhost";

    /** Returns empty for invalid text and for a page without an origin, such as a local file. */
    static Optional<Origin> parse(String text) {
        try {
            URI uri = URI.create(text.strip());
            if (uri.getScheme() == null || uri.getHost() == null) {
                return Optional.empty();
            }
            String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
            return Optional.of(new Origin(scheme, host(uri.getHost()), port(scheme, uri)));
        } catch (IllegalArgumentException notAnOrigin) {
            return Optional.empty();
        }
    }

    private static String host(String text) {
        return text.startsWith("[")
                ? "[" + InetAddress.ofLiteral(text).getHostAddress() + "]"
                : text.toLowerCase(Locale.ROOT);
    }

    private static int port(String scheme, URI uri) {
        if (uri.getPort() >= 0) {
            return uri.getPort();
        }
        return switch (scheme) {
            case "http" -> 80;
            case "https" -> 443;
            default -> -1;
        };
    }

    /**
     * Returns whether this origin is the server that the request is addressed to. The host must be an IP literal or
     * localhost: an attacker could point any other name at this server (DNS rebinding), and the browser would treat the
     * attacker's page as same-origin.
     *
     * @param hostHeader the request's Host header
     */
    boolean matchesHost(String hostHeader) {
        return isSafeFromDnsRebinding() && parse(scheme + "://" + hostHeader).filter(this::equals).isPresent();
    }

    private boolean isSafeFromDnsRebinding() {
        return host.startsWith("[") || host.equals(LOCALHOST) || host.endsWith("." + LOCALHOST) || isAddress(host);
    }

    private static boolean isAddress(String host) {
        try {
            return !InetAddress.ofLiteral(host).getHostAddress().isEmpty();
        } catch (IllegalArgumentException aName) {
            return false;
        }
    }
}
