package io.timecoin.timenet.command.option;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.kubernetes.CurrentCluster;
import io.timecoin.timenet.kubernetes.KindCluster;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.kubernetes.SourceCluster;
import io.timecoin.timenet.local.LocalPlatform;
import io.timecoin.timenet.platform.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --on} and {@code --namespace} options, which select the platform. */
public final class PlatformOption {
    /** The values of {@code --on}. */
    public enum Kind {
        LOCAL,
        KIND,
        CURRENT,
        SOURCE
    }

    @Option(
            names = "--on",
            paramLabel = "PLACE",
            description =
                    "local (default): processes on this machine. kind: a kind cluster. current: the"
                            + " current kubeconfig context. source: a Kubernetes cluster built from Go "
                            + "modules (Linux, root).")
    private Kind kind = Kind.LOCAL;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The Kubernetes namespace. Default: that of the kubeconfig context.")
    private Optional<String> namespace = Optional.empty();

    public Kind kind() {
        return kind;
    }

    /** Returns the arguments that select the same platform in another command. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of("--on", kind.name().toLowerCase(Locale.ROOT)));
        namespace.ifPresent(name -> arguments.addAll(List.of("--namespace", name)));
        return arguments;
    }

    /** Opens the platform with default settings. */
    public Platform open(CliContext context) {
        return open(context, Optional.empty(), Optional.empty(), false, new CurrentCluster(false, Optional.empty()));
    }

    /**
     * Opens the platform.
     *
     * @param portBase the first port of a new local network
     * @param advertised this machine's public host name or address
     * @param zones whether a new kind cluster has a worker in each of three zones
     * @param current the current kubeconfig cluster, with its installation options
     */
    public Platform open(
            CliContext context,
            Optional<Integer> portBase,
            Optional<String> advertised,
            boolean zones,
            CurrentCluster current) {
        return switch (kind) {
            case LOCAL -> new LocalPlatform(context, portBase, advertised);
            case KIND ->
                    new KubernetesPlatform(
                            context, new KindCluster(context, KindCluster.DEFAULT_NAME, zones), namespace);
            case CURRENT -> new KubernetesPlatform(context, current, namespace);
            case SOURCE -> new KubernetesPlatform(context, new SourceCluster(context), namespace);
        };
    }
}
