package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** Records a client's requests to the API server. */
final class Requests implements Interceptor {
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final List<String> conflicts = new CopyOnWriteArrayList<>();
    private final AtomicReference<Optional<String>> failing = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<Runnable>> beforeStatusWrite = new AtomicReference<>(Optional.empty());

    /** Runs this once, after the client has decided on its next status and before it sends it. */
    void beforeNextStatusWrite(Runnable action) {
        beforeStatusWrite.set(Optional.of(action));
    }

    /** Keeps the client from sending writes of this resource, except dry runs, as if it had died just before. */
    void failWritesOf(String plural) {
        failing.set(Optional.of("/" + plural + "/"));
    }

    void failNothing() {
        failing.set(Optional.empty());
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (!request.method().equals("GET")
                && !request.uri().toString().contains("dryRun")
                && failing.get().filter(request.uri().getPath()::contains).isPresent()) {
            throw new IllegalStateException("the test fails " + request.uri().getPath());
        }
        if (!request.method().equals("GET") && request.uri().getPath().endsWith("/status")) {
            beforeStatusWrite.getAndSet(Optional.empty()).ifPresent(Runnable::run);
        }
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        String path = request.uri().getPath();
        String query = String.valueOf(request.uri().getQuery());
        if (!request.method().equals("GET")) {
            writes.add(request.method() + " " + path);
        } else if (!query.contains("watch=true")) {
            reads.add(path);
        }
        if (response.code() == HttpURLConnection.HTTP_CONFLICT) {
            conflicts.add(path);
        }
    }

    /** The method and path of every write request. */
    List<String> writes() {
        return List.copyOf(writes);
    }

    /** The paths of read requests, excluding watches. */
    List<String> reads() {
        return List.copyOf(reads);
    }

    /** The paths of writes that failed with a conflict. */
    List<String> conflicts() {
        return List.copyOf(conflicts);
    }

    void forget() {
        writes.clear();
        reads.clear();
        conflicts.clear();
    }
}
