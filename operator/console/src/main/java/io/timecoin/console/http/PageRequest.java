package io.timecoin.console.http;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the parsed path and query of a request.
 *
 * @param path the path segments, such as {@code blocks} and {@code 17}; none for {@code /}
 * @param query the first value of each query parameter
 */
public record PageRequest(List<String> path, Map<String, String> query) {
    public PageRequest {
        path = List.copyOf(path);
        query = Map.copyOf(query);
    }

    static PageRequest of(URI uri) {
        List<String> path =
                Stream.of(uri.getRawPath().split("/"))
                        .filter(part -> !part.isEmpty())
                        .map(PageRequest::decoded)
                        .toList();
        Map<String, String> query =
                Optional.ofNullable(uri.getRawQuery()).stream()
                        .flatMap(text -> Stream.of(text.split("&")))
                        .map(pair -> pair.split("=", 2))
                        .filter(pair -> pair.length == 2)
                        .collect(
                                Collectors.toMap(
                                        pair -> decoded(pair[0]), pair -> decoded(pair[1]), (first, _) -> first));
        return new PageRequest(path, query);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Returns a path segment, counted from 0; an empty string if there is none. */
    public String part(int index) {
        return index < path.size() ? path.get(index) : "";
    }

    /** Returns a query parameter, if it is present and not empty. */
    public Optional<String> value(String name) {
        return Optional.ofNullable(query.get(name)).filter(text -> !text.isEmpty());
    }
}
