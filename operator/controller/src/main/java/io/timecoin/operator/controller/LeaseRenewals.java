package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the renewals of a Lease among the client's requests. The elector reports none, and the SDK lets nobody replace
 * its lock.
 *
 * @param holder the identity of this process in the Lease
 * @param confirmed receives the {@code renewTime} of each write that the API server has accepted
 */
record LeaseRenewals(String holder, Consumer<Instant> confirmed) implements Interceptor {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (response.isSuccessful() && request.uri().getPath().contains("/coordination.k8s.io/")) {
            Optional.ofNullable(request.bodyString())
                    .filter(body -> body.contains(holder))
                    .map(body -> JSON.unmarshal(body, Lease.class).getSpec().getRenewTime())
                    .ifPresent(time -> confirmed.accept(time.toInstant()));
        }
    }
}
