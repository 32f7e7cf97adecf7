package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.timecoin.cli.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Loads kubeconfig files into client configurations. */
final class Kubeconfigs {
    /** A short timeout reports an unreachable cluster quickly; commands that wait poll again themselves. */
    private static final int TIMEOUT_MILLIS = 15_000;

    private static final int RETRIES = 2;

    /** The {@code kubectl} on the PATH, which uses the current context. */
    static final ExternalProgram KUBECTL =
            ExternalProgram.of("kubectl", "install kubectl and put it in PATH");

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
        return withShortTimeouts(Config.fromKubeconfig(file.toFile()), file);
    }

    /** Loads the current context of KUBECONFIG, or of the user's default kubeconfig. It runs no login plugin. */
    static Kubeconfig current() {
        List<Path> files =
                Config.getKubeconfigFilenames().stream()
                        .map(Path::of)
                        .filter(Files::isReadable)
                        .toList();
        if (files.isEmpty()) {
            throw CommandException.notFound(
                    "there is no kubeconfig (looked at KUBECONFIG and ~/.kube/config); set"
                            + " KUBECONFIG to that of your cluster, or use --on kind");
        }
        Kubeconfig loaded =
                PluginKubeconfigs.read(files)
                        .orElseGet(
                                () -> new Kubeconfig(Config.autoConfigure(null), Optional.empty()));
        return new Kubeconfig(
                withShortTimeouts(loaded.config(), files.getFirst()), loaded.plugin());
    }

    private static Config withShortTimeouts(Config config, Path file) {
        if (config.getCurrentContext() == null) {
            throw CommandException.badInput(
                    "kubeconfig "
                            + file
                            + " has no current context; choose one with kubectl config use-context");
        }
        return new ConfigBuilder(config)
                .withConnectionTimeout(TIMEOUT_MILLIS)
                .withRequestTimeout(TIMEOUT_MILLIS)
                .withRequestRetryBackoffLimit(RETRIES)
                .build();
    }
}
