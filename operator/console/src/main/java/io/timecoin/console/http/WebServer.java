package io.timecoin.console.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the console over HTTP. The {@code Accept} header selects one of three forms of each URL: a page ({@code
 * text/html}), its content as JSON, or a stream of that content's changes ({@code text/event-stream}).
 */
public final class WebServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    /** The size in bytes below which compression costs more than it saves. */
    private static final int MIN_GZIP_BYTES = 1_024;

    /** The limit on the total length of the header values, which an event stream retains; the default of nginx. */
    private static final int MAX_HEADERS = 32 * 1_024;

    private static final String FILES = "files";

    /** The Content Security Policy: only same-origin resources, and no inline scripts. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none';"
                    + " frame-ancestors 'none'";

    private final HttpServer server;
    private final ExecutorService workers;
    private final ConsoleHandler handler;
    private final RequestAuthorizer authorizer;
    private final RequestLimiter limiter = RequestLimiter.start();
    private final EventStreams streams;

    private WebServer(
            HttpServer server,
            ExecutorService workers,
            ConsoleHandler handler,
            RequestAuthorizer authorizer) {
        this.server = server;
        this.workers = workers;
        this.handler = handler;
        this.authorizer = authorizer;
        this.streams = new EventStreams(handler, limiter);
    }

    /**
     * Binds the address and starts serving.
     *
     * @param hosts the allowed host names, in addition to localhost and IP addresses
     * @param key the key that authorizes changes
     * @throws IOException if the port cannot be bound
     */
    public static WebServer start(
            InetSocketAddress address, Set<String> hosts, ConsoleHandler handler, String key)
            throws IOException {
        HttpServer listening = HttpServer.create(address, 0);
        ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
        WebServer server =
                new WebServer(
                        listening, workers, handler, new RequestAuthorizer(key, Set.copyOf(hosts)));
        listening.setExecutor(
                exchange -> workers.execute(() -> server.limiter.runWithPermit(exchange)));
        listening.createContext("/", server::serve);
        listening.start();
        return server;
    }

    /** Returns the bound port. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            dispatch(exchange);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("internal error while serving {}", exchange.getRequestURI(), e);
            send(exchange, ConsoleResponse.error(500, "internal error: see the console's log"));
        }
    }

    private void dispatch(HttpExchange exchange) throws IOException, InterruptedException {
        Headers headers = exchange.getRequestHeaders();
        if (headers.values().stream().flatMap(List::stream).mapToInt(String::length).sum()
                > MAX_HEADERS) {
            send(
                    exchange,
                    ConsoleResponse.error(
                            431, "the headers are longer than " + MAX_HEADERS + " bytes"));
            return;
        }
        Optional<ConsoleResponse> refusal =
                authorizer.refusal(exchange.getRequestMethod(), headers);
        if (refusal.isPresent()) {
            send(exchange, refusal.get());
            return;
        }
        PageRequest question = PageRequest.of(exchange.getRequestURI());
        String accepted = Objects.requireNonNullElse(headers.getFirst("Accept"), "");
        if (exchange.getRequestMethod().equals("POST")) {
            send(exchange, limiter.runUntimed(() -> handler.post(question)));
        } else if (question.part(0).equals(FILES)) {
            file(exchange, String.join("/", question.path().subList(1, question.path().size())));
        } else if (accepted.contains("text/event-stream")) {
            streams.stream(exchange, question);
        } else if (accepted.contains("text/html")) {
            page(exchange, question);
        } else {
            send(exchange, limiter.runUntimed(() -> handler.get(question)));
        }
    }

    /** Sends the HTML shell, which fetches its own content. Only a search is resolved here, to redirect. */
    private void page(HttpExchange exchange, PageRequest question)
            throws IOException, InterruptedException {
        if (question.part(0).equals("search")
                && limiter.runUntimed(() -> handler.get(question))
                        instanceof ConsoleResponse.Redirect elsewhere) {
            send(exchange, elsewhere);
        } else {
            file(exchange, StaticFiles.SHELL);
        }
    }

    private void file(HttpExchange exchange, String name) throws IOException {
        Optional<byte[]> content = StaticFiles.content(name);
        if (content.isPresent()) {
            send(exchange, 200, StaticFiles.type(name).orElseThrow(), content.get());
        } else {
            send(exchange, ConsoleResponse.error(404, "there is no file " + name));
        }
    }

    private void send(HttpExchange exchange, ConsoleResponse answer) throws IOException {
        switch (answer) {
            case ConsoleResponse.Json(int status, var body) ->
                    send(
                            exchange,
                            status,
                            "application/json",
                            (body.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
            case ConsoleResponse.Redirect(String location) -> {
                exchange.getResponseHeaders().set("Location", location);
                exchange.sendResponseHeaders(303, -1);
            }
        }
    }

    private void send(HttpExchange exchange, int status, String type, byte[] content)
            throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", type);
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        headers.set("Vary", "Accept, Accept-Encoding");
        byte[] body = content;
        String packings =
                Objects.requireNonNullElse(
                        exchange.getRequestHeaders().getFirst("Accept-Encoding"), "");
        if (packings.contains("gzip") && content.length >= MIN_GZIP_BYTES) {
            headers.set("Content-Encoding", "gzip");
            body = gzip(content);
        }
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        limiter.write(exchange.getResponseBody(), body);
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream packing = new GZIPOutputStream(packed)) {
            packing.write(content);
        }
        return packed.toByteArray();
    }

    /** Stops listening, and closes the event streams. */
    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
        limiter.close();
    }
}
