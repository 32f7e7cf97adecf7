package io.timecoin.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC client for one node over a WebSocket, with concurrent calls and subscription notifications. Thread-safe.
 */
public final class RpcSocket implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final NodeAccess node;
    private final HttpClient http;
    private final WebSocket socket;
    private final Listener listener;
    private final AtomicLong ids = new AtomicLong();

    /** Serializes writes: a WebSocket allows only one outstanding send. */
    private final ReentrantLock writing = new ReentrantLock();

    private RpcSocket(NodeAccess node, HttpClient http, WebSocket socket, Listener listener) {
        this.node = node;
        this.http = http;
        this.socket = socket;
        this.listener = listener;
    }

    /**
     * Connects to a node.
     *
     * @param notices receives the parameters of each notification, in order; must not block
     */
    public static RpcSocket open(NodeAccess node, Consumer<JsonNode> notices)
            throws RpcException, InterruptedException {
        HttpClient http = node.client().connectTimeout(TIMEOUT).build();
        Listener listener = new Listener(node, notices);
        try {
            WebSocket socket = node.authorize(http.newWebSocketBuilder()).buildAsync(node.socketUri(), listener).get();
            return new RpcSocket(node, http, socket, listener);
        } catch (ExecutionException e) {
            http.shutdownNow();
            throw e.getCause() instanceof WebSocketHandshakeException refused
                    ? RpcException.ofStatus(node, refused.getResponse())
                    : RpcException.unreachable(node, e);
        }
    }

    /** Sends a call and waits up to 15 seconds for its result. */
    public <T> T call(Call<T> call) throws RpcException, InterruptedException {
        return call.read(call(call.method(), call.parameters().toArray()));
    }

    /** Calls a method by name and waits up to 15 seconds for its JSON result. A null parameter counts as omitted. */
    public JsonNode call(String method, @Nullable Object... parameters) throws RpcException, InterruptedException {
        try {
            return send(method, parameters).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RpcException refused ? refused : RpcException.unreachable(node, e);
        } catch (TimeoutException e) {
            throw RpcException.unreachable(node, e);
        }
    }

    /** Sends a call asynchronously. On failure, the future completes with an {@link RpcException}. */
    public <T> CompletableFuture<T> send(Call<T> call) {
        return read(call, send(call.method(), call.parameters().toArray()));
    }

    /** Like {@link #send(Call)}, for a method given by name. */
    public CompletableFuture<JsonNode> send(String method, @Nullable Object... parameters) {
        long id = ids.incrementAndGet();
        CompletableFuture<JsonNode> answer = listener.expect(id);
        write(RpcJson.request(id, method, Arrays.asList(parameters)));
        return answer;
    }

    /**
     * Sends 1 to 100 calls asynchronously as one batch, which makes payments cheaper for the node to process. The calls
     * run in order and succeed or fail independently. If the node rejects the whole batch, the connection counts as
     * lost.
     */
    public <T> List<CompletableFuture<T>> sendAll(List<Call<T>> calls) {
        ArrayNode batch = JsonNodeFactory.instance.arrayNode();
        List<CompletableFuture<T>> results = new ArrayList<>();
        for (Call<T> call : calls) {
            long id = ids.incrementAndGet();
            results.add(read(call, listener.expect(id)));
            batch.add(RpcJson.request(id, call.method(), call.parameters()));
        }
        write(batch);
        return List.copyOf(results);
    }

    private static <T> CompletableFuture<T> read(Call<T> call, CompletableFuture<JsonNode> answer) {
        return answer.thenCompose(result -> {
            try {
                return CompletableFuture.completedFuture(call.read(result));
            } catch (RpcException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    private void write(JsonNode message) {
        if (listener.gone) {
            return;
        }
        String text = message.toString();
        writing.lock();
        try {
            socket.sendText(text, true).join();
        } catch (CompletionException e) {
            listener.failAll(e);
        } finally {
            writing.unlock();
        }
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
    }

    private static final class Listener implements WebSocket.Listener {
        private final NodeAccess node;
        private final Consumer<JsonNode> notices;
        private final Map<Long, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
        private final StringBuilder message = new StringBuilder();
        private volatile boolean gone;

        private Listener(NodeAccess node, Consumer<JsonNode> notices) {
            this.node = node;
            this.notices = notices;
        }

        CompletableFuture<JsonNode> expect(long id) {
            CompletableFuture<JsonNode> answer = new CompletableFuture<>();
            waiting.put(id, answer);
            if (gone) {
                failAll(new IllegalStateException("the connection is closed"));
            }
            return answer;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            message.append(part);
            if (last) {
                String whole = message.toString();
                message.setLength(0);
                dispatch(whole);
            }
            from.request(1);
            return null;
        }

        private void dispatch(String text) {
            JsonNode answer;
            try {
                answer = RpcJson.parse(text);
            } catch (RpcException e) {
                failAll(e);
                return;
            }
            if (answer.isArray()) {
                answer.forEach(this::completeCall);
            } else if (!answer.has("id")) {
                notices.accept(answer.path("params"));
            } else if (answer.path("id").isNull()) {
                // An error without an ID does not identify the rejected calls, so all must fail.
                failAll(RpcException.of(answer.path("error")));
            } else {
                completeCall(answer);
            }
        }

        private void completeCall(JsonNode answer) {

            CompletableFuture<JsonNode> expected = waiting.remove(answer.path("id").asLong());
            if (expected == null) {
                return;
            }
            if (answer.has("error")) {
                expected.completeExceptionally(RpcException.of(answer.path("error")));
            } else {
                expected.complete(answer.path("result"));
            }
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            failAll(new IllegalStateException("the node closed the connection: " + status + " " + reason));
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable failure) {
            failAll(failure instanceof Exception e ? e : new IllegalStateException(failure));
        }

        void failAll(Exception cause) {
            gone = true;
            RpcException failure = RpcException.unreachable(node, cause);
            waiting.values().forEach(answer -> answer.completeExceptionally(failure));
            waiting.clear();
        }
    }
}
