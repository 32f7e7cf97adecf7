package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.timecoin.operator.platform.kubernetes.Names;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the last output of a container for a status or an event, which more people may read than its Secrets. */
public final class TerminationMessage {
    /** The node's error about a variable, up to the next one: a value may span lines. */
    private static final Pattern VARIABLE_ERROR =
            Pattern.compile(
                    "environment variable (\\w+): (?!unknown; do you mean).*?(?=\\s+environment variable \\w+: |\\z)",
                    Pattern.DOTALL);

    /** The exit code of a node that refuses its settings. */
    private static final int REFUSED_SETTINGS = 2;

    private static final String ERROR_PREFIX = "time-node: ";

    /** The kubelet keeps this much of the end of a log. */
    private static final int KEPT_BYTES = 2048;

    private static final int KEPT_LINES = 80;

    private TerminationMessage() {}

    /** Returns the output, without what the node says about the value of a variable that may come from a Secret. */
    public static Optional<String> of(Pod pod, ContainerStateTerminated ended) {
        return Optional.ofNullable(ended.getMessage())
                .map(output ->
                        hasLostItsStart(ended, output)
                                ? ERROR_PREFIX
                                        + "a setting is refused; the error is too long to quote, see the Pod's log"
                                : output)
                .map(output ->
                        VARIABLE_ERROR
                                .matcher(output)
                                .replaceAll(error ->
                                        mayBeSecret(pod, error.group(1))
                                                ? "environment variable $1: its value is refused, and not quoted because it may come from a Secret"
                                                : "$0"));
    }

    /** The rest of a long value, such as a PEM file, does not show which variable it came from. */
    private static boolean hasLostItsStart(ContainerStateTerminated ended, String output) {
        return Objects.equals(ended.getExitCode(), REFUSED_SETTINGS)
                && !output.contains(ERROR_PREFIX)
                && (output.getBytes(StandardCharsets.UTF_8).length >= KEPT_BYTES
                        || output.lines().count() >= KEPT_LINES);
    }

    private static boolean mayBeSecret(Pod pod, String variable) {
        return Stream.ofNullable(pod.getSpec())
                .flatMap(spec -> Stream.concat(spec.getContainers().stream(), spec.getInitContainers().stream()))
                .filter(container -> Names.CONTAINER.equals(container.getName()))
                .anyMatch(container -> mayBeSecret(container, variable));
    }

    /** A variable of {@code env} hides that of {@code envFrom}, and may contain another one as {@code $(NAME)}. */
    private static boolean mayBeSecret(Container container, String name) {
        Optional<EnvVar> own =
                container.getEnv().stream().filter(variable -> variable.getName().equals(name)).findFirst();
        if (own.isEmpty()) {
            return container.getEnvFrom().stream().anyMatch(source -> source.getSecretRef() != null);
        }
        return own.map(EnvVar::getValueFrom).map(EnvVarSource::getSecretKeyRef).isPresent()
                || own.map(EnvVar::getValue).filter(value -> value.contains("$(")).isPresent();
    }
}
