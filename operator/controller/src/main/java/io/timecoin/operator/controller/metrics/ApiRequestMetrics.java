package io.timecoin.operator.controller.metrics;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/** Counts the operator's requests to the API server. An idle operator should show no writes. */
public record ApiRequestMetrics(MeterRegistry registry) implements Interceptor {
    /** Name of the request counter; its labels are the HTTP method, the resource and the response status. */
    public static final String REQUESTS = "time.operator.api.requests";

    private static final String NO_RESPONSE = "none";

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        count(request, Integer.toString(response.code()));
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        count(request, NO_RESPONSE);
    }

    private void count(HttpRequest request, String status) {
        Counter.builder(REQUESTS)
                .description("Requests to the API server, by method, resource and status")
                .tag("method", request.method().toLowerCase(Locale.ROOT))
                .tag("resource", resource(request.uri().getPath()))
                .tag("status", status)
                .register(registry)
                .increment();
    }

    /**
     * Returns a path's resource and subresource without object names: {@code
     * /apis/apps/v1/namespaces/a/statefulsets/b/status} yields {@code statefulsets/status}.
     */
    static String resource(String path) {
        List<String> parts = List.of(path.substring(1).split("/"));
        int version = parts.getFirst().equals("api") ? 1 : 2;
        List<String> rest = parts.subList(Math.min(version + 1, parts.size()), parts.size());
        boolean namespaced = rest.size() > 2 && rest.getFirst().equals("namespaces");
        List<String> named = namespaced ? rest.subList(2, rest.size()) : rest;
        return switch (named.size()) {
            case 0 -> "discovery";
            case 1, 2 -> named.getFirst();
            default -> named.getFirst() + "/" + named.get(2);
        };
    }
}
