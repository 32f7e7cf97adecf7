package io.timecoin.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/** Loads the static files from the classpath: the HTML shell, scripts and styles. */
final class StaticFiles {
    private static final String FOLDER = "/io/timecoin/console/web/";
    static final String SHELL = "index.html";

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml",
                    "LICENSE", "text/plain; charset=utf-8");

    private StaticFiles() {}

    /** Returns a file's content type; empty for an unknown extension. */
    static Optional<String> type(String name) {
        return Optional.ofNullable(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
    }

    /** Returns a file's content; empty if there is no such file. */
    static Optional<byte[]> content(String name) {
        if (type(name).isEmpty() || name.contains("..")) {
            return Optional.empty();
        }
        try (InputStream in = StaticFiles.class.getResourceAsStream(FOLDER + name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
