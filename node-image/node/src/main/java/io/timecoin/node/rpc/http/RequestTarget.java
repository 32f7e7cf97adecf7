package io.timecoin.node.rpc.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request target (RFC 9112 §3.2): {@code /status}, a proxy's {@code http://host/status}, or {@code *}.
 *
 * @param host the host and port of an absolute target, which override the Host header
 * @param path decoded, without the query or a trailing slash
 */
record RequestTarget(Optional<String> host, String path) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?#]+)(.*)");

    /**
     * @throws IllegalArgumentException if a percent sign is not followed by two hex digits
     */
    static RequestTarget parse(String text) {
        Matcher absolute = ABSOLUTE.matcher(text);
        return absolute.matches()
                ? new RequestTarget(Optional.of(absolute.group(1)), path(absolute.group(2)))
                : new RequestTarget(Optional.empty(), path(text));
    }

    private static String path(String text) {
        String path = new QueryStringDecoder(text).path();
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return end == 0 ? "/" : path.substring(0, end);
    }
}
