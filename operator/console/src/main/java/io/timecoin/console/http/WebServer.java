package io.timecoin.console.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the console over HTTP. The {@code Accept} header selects one of three forms of each URL: a page ({@code
 * text/html}), its content as JSON, or a stream of that content's changes ({@code text/event-stream}).
 */
public final class WebServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    /** The limit on the total length of the header values, which an event stream retains; the default of nginx. */
    private static final int MAX_HEADERS = 32 * 1_024;

    /** More path segments than any page has. The shell repeats its root, which a long path must not inflate. */
    private static final int MAX_DEPTH = 16;

    private static final String FILES = "files";

    /** The Content Security Policy: only same-origin resources, and no inline scripts. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none';"
                    + " frame-ancestors 'none'";

    private final HttpServer server;
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final ConsoleHandler handler;
    private final RequestAuthorizer authorizer;
    private final RequestLimiter limiter = RequestLimiter.start();
    private final EventStreams streams;

    private WebServer(HttpServer server, ConsoleHandler handler, RequestAuthorizer authorizer) {
        this.server = server;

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
    public static WebServer start(InetSocketAddress address, Set<String> hosts, ConsoleHandler handler, String key)
            throws IOException {
        RequestAuthorizer authorizer = new RequestAuthorizer(key, Set.copyOf(hosts));
        WebServer web = new WebServer(HttpServer.create(address, 0), handler, authorizer);
        web.server.setExecutor(exchange -> web.workers.execute(() -> web.limiter.runWithPermit(exchange)));
        web.server.createContext("/", web::serve);
        web.server.start();
        return web;
    }

    /** Returns the bound port. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try {
            dispatch(exchange);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("internal error while serving {}", exchange.getRequestURI(), e);
            send(exchange, HttpReply.error(500, "internal error: see the console's log"));
        } finally {
            exchange.close();
        }
    }

    private void dispatch(HttpExchange exchange) throws IOException, InterruptedException {
        Optional<HttpReply> refusal = checkHeaderSize(exchange).or(() -> authorizer.refusal(exchange));
        if (refusal.isPresent()) {
            send(exchange, refusal.get());
            return;
        }
        PageRequest request = PageRequest.of(exchange.getRequestURI());
        String accepted = Exchanges.header(exchange, "Accept");
        if (exchange.getRequestMethod().equals("POST")) {
            send(exchange, limiter.runUntimed(() -> handler.post(request)));
        } else if (request.part(0).equals(FILES)) {
            List<String> path = request.path();
            send(exchange, StaticFiles.reply(String.join("/", path.subList(1, path.size()))));
        } else if (accepted.contains("text/event-stream")) {
            streams.stream(exchange, request);
        } else if (accepted.contains("text/html")) {
            send(exchange, page(request, root(exchange)));
        } else {
            send(exchange, limiter.runUntimed(() -> handler.get(request)));
        }
    }

    private static Optional<HttpReply> checkHeaderSize(HttpExchange exchange) {
        int size = exchange.getRequestHeaders().values().stream().flatMap(List::stream).mapToInt(String::length).sum();
        return size > MAX_HEADERS
                ? Optional.of(HttpReply.error(431, "the headers are longer than " + MAX_HEADERS + " bytes"))
                : Optional.empty();
    }

    /** Returns the HTML shell, which fetches its own content. Only a search is resolved here, to redirect. */
    private HttpReply page(PageRequest request, String root) throws IOException, InterruptedException {
        if (request.part(0).equals("search")
                && limiter.runUntimed(() -> handler.get(request)) instanceof HttpReply.Redirect redirect) {
            return redirect;
        }
        return StaticFiles.shell(root);
    }

    /**
     * Returns the start page's address relative to the request's, such as {@code ../}. A proxy may serve the console
     * below a path that it never learns, so no address that it sends is absolute.
     */
    private static String root(HttpExchange exchange) {
        long depth = exchange.getRequestURI().getRawPath().chars().filter(c -> c == '/').count() - 1;
        return depth > 0 ? "../".repeat((int) Math.min(depth, MAX_DEPTH)) : "./";
    }

    private void send(HttpExchange exchange, HttpReply reply) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        headers.set("Vary", "Accept, Accept-Encoding");
        HttpReply relative =
                reply instanceof HttpReply.Redirect(String path)
                        ? new HttpReply.Redirect(root(exchange) + path.substring(1))
                        : reply;
        Exchanges.send(exchange, relative, limiter::write);
    }

    /** Stops listening, and closes the event streams. */
    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
        limiter.close();
    }
}
