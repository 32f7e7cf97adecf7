package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads objects that the operator can do without, and may lack the permission for. */
public final class OptionalReads {
    private OptionalReads() {}

    /** Returns the result of the read; empty if the API server responds with Forbidden. */
    public static <T> Optional<T> unlessForbidden(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
