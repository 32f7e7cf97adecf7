package io.timecoin.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Loads the static files from the classpath: the HTML shell, scripts and styles. */
final class StaticFiles {
    private static final String FOLDER = "/io/timecoin/console/web/";
    private static final String SHELL = "index.html";

    /** Stands for the address of the start page in the shell. */
    private static final String ROOT = "{root}";

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml",
                    "LICENSE", "text/plain; charset=utf-8");

    private StaticFiles() {}

    /** Returns the HTML shell, whose addresses begin with this one of the start page. */
    static HttpReply shell(String root) {
        HttpReply reply = reply(SHELL);
        return reply instanceof HttpReply.Text(String type, String body)
                ? new HttpReply.Text(type, body.replace(ROOT, root))
                : reply;
    }

    /** Returns the reply with a file; a 404 if there is no such file, or its extension is unknown. */
    static HttpReply reply(String name) {
        HttpReply missing = HttpReply.error(404, "there is no file " + name);
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || name.contains("..")) {
            return missing;
        }
        try (InputStream in = StaticFiles.class.getResourceAsStream(FOLDER + name)) {
            return in == null
                    ? missing
                    : new HttpReply.Text(type, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
