package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import java.util.Optional;

/** Translates Kubernetes API errors and connection failures into actionable messages. */
public final class ClusterFailures {
    /** The lowest HTTP status code; a lower code means that there was no response. */
    private static final int MIN_HTTP_STATUS = 100;

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int UNPROCESSABLE = 422;

    private ClusterFailures() {}

    public static CommandException explain(KubernetesClientException failure) {
        return failure.getCode() < MIN_HTTP_STATUS
                ? explainNoResponse(failure)
                : explainResponse(failure);
    }

    private static CommandException explainNoResponse(KubernetesClientException failure) {
        return failed(
                ExitCode.NOT_FOUND,
                "the cluster's API server does not answer ("
                        + rootCause(failure)
                        + "); is the cluster running, is this its kubeconfig? Try kubectl get nodes",
                failure);
    }

    private static CommandException explainResponse(KubernetesClientException failure) {
        return switch (failure.getCode()) {
            case UNAUTHORIZED ->
                    failed(
                            ExitCode.FAILED,
                            "the cluster does not accept the credentials of the kubeconfig; renew"
                                    + " them",
                            failure);
            case FORBIDDEN ->
                    failed(
                            ExitCode.FAILED,
                            statusMessage(failure)
                                    + "; the user of the kubeconfig lacks that permission",
                            failure);
            case NOT_FOUND -> failed(ExitCode.NOT_FOUND, statusMessage(failure), failure);
            case UNPROCESSABLE ->
                    failed(
                            ExitCode.BAD_INPUT,
                            "the cluster rejected the request: " + statusMessage(failure),
                            failure);
            default ->
                    failed(
                            ExitCode.FAILED,
                            "the cluster returned an error: " + statusMessage(failure),
                            failure);
        };
    }

    private static CommandException failed(ExitCode code, String message, Exception cause) {
        return new CommandException(code, message, cause);
    }

    private static String statusMessage(KubernetesClientException failure) {
        return Optional.ofNullable(failure.getStatus())
                .map(Status::getMessage)
                .orElseGet(() -> String.valueOf(failure.getMessage()));
    }

    private static String rootCause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return Optional.ofNullable(cause.getMessage()).orElse(cause.getClass().getSimpleName());
    }
}
