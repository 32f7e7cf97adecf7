package io.timecoin.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A reverse proxy that serves a console below a path, as an Ingress does. It removes the prefix from each request, and
 * rewrites nothing in a response.
 */
public final class PrefixProxy implements AutoCloseable {
    private static final String PREFIX = "/tools/chain/";

    /** Each of the two connections has its own. */
    private static final Set<String> HOP_HEADERS = Set.of("host", "connection", "content-length", "transfer-encoding");

    private final URI console;
    private final HttpServer server;
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final List<String> strays = new CopyOnWriteArrayList<>();

    /** Starts a proxy on loopback for the address that {@code timenet console} prints. */
    public PrefixProxy(String keyedAddress) {
        console = URI.create(keyedAddress);
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(workers);
        server.createContext("/", this::serve);
        server.start();
    }

    /** The address of the start page, without the key. */
    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + PREFIX;
    }

    /** The address of a page, such as {@code rollout}, with the key. */
    public String keyedAddress(String page) {
        return address() + page + "#" + console.getFragment();
    }

    /** The requests that did not begin with the prefix, and would have reached another application. */
    public List<String> strays() {
        return List.copyOf(strays);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String target = exchange.getRequestURI().toString();
            if (target.startsWith(PREFIX)) {
                forward(exchange, console.resolve("/" + target.substring(PREFIX.length())));
            } else {
                strays.add(target);
                exchange.sendResponseHeaders(404, -1);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void forward(HttpExchange exchange, URI target) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(target).method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.noBody());
        exchange.getRequestHeaders()
                .forEach((name, values) -> {
                    if (isPassedOn(name)) {
                        values.forEach(value -> request.header(name, value));
                    }
                });
        HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        response.headers()
                .map()
                .forEach((name, values) -> {
                    if (isPassedOn(name)) {
                        exchange.getResponseHeaders().put(name, values);
                    }
                });
        byte[] body = response.body();
        exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private static boolean isPassedOn(String header) {
        return !HOP_HEADERS.contains(header.toLowerCase(Locale.ROOT));
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
        client.shutdownNow();
    }
}
