package io.timecoin.console.http;

import com.sun.net.httpserver.HttpExchange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Streams the content of a page as server-sent events whenever it changes, until the browser disconnects. */
final class EventStreams {
    /** The most concurrent streams; each polls once a second. */
    private static final int MAX_STREAMS = 50;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Unchanged polls after which a keep-alive is sent, because only a write detects a disconnected browser. */
    private static final int KEEP_ALIVE_POLLS = 15;

    private final ConsoleHandler handler;
    private final RequestLimiter limiter;
    private final Semaphore room = new Semaphore(MAX_STREAMS);

    EventStreams(ConsoleHandler handler, RequestLimiter limiter) {
        this.limiter = limiter;
        this.handler = handler;
    }

    void stream(HttpExchange exchange, PageRequest request) throws IOException, InterruptedException {
        if (!room.tryAcquire()) {
            exchange.getResponseHeaders().set("Retry-After", "10");
            exchange.sendResponseHeaders(503, -1);
            return;
        }
        try {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            // Otherwise nginx holds events back until its buffer is full.
            exchange.getResponseHeaders().set("X-Accel-Buffering", "no");
            exchange.sendResponseHeaders(200, 0);
            send(exchange.getResponseBody(), request);
        } finally {
            room.release();
        }
    }

    private void send(OutputStream out, PageRequest request) throws IOException, InterruptedException {
        Sent sent = new Sent(Optional.empty(), 0);
        while (!Thread.currentThread().isInterrupted()) {
            sent = sendIfChanged(out, request, sent);
            limiter.pause(POLL_INTERVAL);
        }
    }

    /**
     * The only state that a stream keeps between polls.
     *
     * @param content hash of the last content sent
     * @param quiet polls since it changed
     */
    private record Sent(Optional<Hash> content, int quiet) {}

    private Sent sendIfChanged(OutputStream out, PageRequest request, Sent before)
            throws IOException, InterruptedException {
        String content =
                limiter.runUntimed(() -> handler.get(request)) instanceof HttpReply.Json(_, var body)
                        ? body.toString()
                        : "{}";
        Optional<Hash> hash = Optional.of(Sha256.hash(Bytes.utf8(content)));
        int quiet = hash.equals(before.content()) ? before.quiet() + 1 : 0;
        if (quiet % KEEP_ALIVE_POLLS == 0) {
            String event = quiet == 0 ? "data: " + content + "\n\n" : ":\n\n";
            limiter.write(out, event.getBytes(StandardCharsets.UTF_8));
        }
        return new Sent(hash, quiet);
    }
}
