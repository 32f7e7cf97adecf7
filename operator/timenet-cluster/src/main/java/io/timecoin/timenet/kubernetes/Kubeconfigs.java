package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.timecoin.api.text.Secrets;
import io.timecoin.cli.CommandException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads kubeconfig files into client configurations. */
final class Kubeconfigs {
    /** A short timeout reports an unreachable cluster quickly; commands that wait poll again themselves. */
    private static final int TIMEOUT_MILLIS = 15_000;

    private static final int RETRIES = 2;

    /** The {@code kubectl} on the PATH, which uses the current context. */
    static final ExternalProgram KUBECTL = ExternalProgram.of("kubectl", "install kubectl and put it in PATH");

    private Kubeconfigs() {}

    /**
     * Loads the current context of a kubeconfig file.
     *
     * @throws CommandException if the file is missing or has no current context
     */
    static Config read(Path file) {
        if (!Files.isReadable(file)) {
            throw CommandException.notFound("there is no kubeconfig " + file);
        }
        parse(file.toFile());
        return checked(Config.fromKubeconfig(file.toFile()), file);
    }

    /** Loads the current context of KUBECONFIG, or of the user's default kubeconfig. It runs no login plugin. */
    static Kubeconfig current() {
        List<Path> files = Config.getKubeconfigFilenames().stream().map(Path::of).filter(Files::isReadable).toList();
        if (files.isEmpty()) {
            throw CommandException.notFound(
                    "there is no kubeconfig (looked at KUBECONFIG and ~/.kube/config); set"
                            + " KUBECONFIG to that of your cluster, or use --on kind");
        }
        Kubeconfig loaded =
                PluginKubeconfigs.read(files)
                        .orElseGet(() -> new Kubeconfig(Config.autoConfigure(null), Optional.empty()));
        return new Kubeconfig(checked(loaded.config(), files.getFirst()), loaded.plugin());
    }

    /**
     * Parses one file.
     *
     * @throws CommandException if it is malformed; unlike the parser's error, it quotes no line, which may hold a
     *     secret
     */
    static io.fabric8.kubernetes.api.model.Config parse(File file) {
        try {
            return KubeConfigUtils.parseConfig(file);
        } catch (RuntimeException e) {
            // The client passes on the unchecked exceptions of two parsers.
            throw CommandException.badInput(
                    "kubeconfig %s cannot be parsed; kubectl config view says what is wrong with it".formatted(file));
        }
    }

    /** Returns a list of a kubeconfig, in which kubectl writes an empty one as {@code null}. */
    static <T> List<T> listed(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    /** Refuses what the client would quote in an error, and shortens the timeouts. */
    private static Config checked(Config config, Path file) {
        if (config.getCurrentContext() == null) {
            throw CommandException.badInput(
                    "kubeconfig " + file + " has no current context; choose one with kubectl config use-context");
        }
        String token = config.getAutoOAuthToken();
        if (token != null && !token.isEmpty() && !Secrets.fitsHeader(token)) {
            throw CommandException.badInput(
                    "the token of the kubeconfig's user %s is not one line of printable ASCII; set it again with kubectl config set-credentials"
                            .formatted(config.getCurrentContext().getContext().getUser()));
        }
        return new ConfigBuilder(config)
                .withConnectionTimeout(TIMEOUT_MILLIS)
                .withRequestTimeout(TIMEOUT_MILLIS)
                .withRequestRetryBackoffLimit(RETRIES)
                .build();
    }
}
