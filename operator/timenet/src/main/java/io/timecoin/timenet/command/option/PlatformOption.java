package io.timecoin.timenet.command.option;

import static io.timecoin.cli.CommandException.require;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.kubernetes.Cluster;
import io.timecoin.timenet.kubernetes.CurrentCluster;
import io.timecoin.timenet.kubernetes.KindCluster;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.kubernetes.SourceCluster;
import io.timecoin.timenet.local.LocalPlatform;
import io.timecoin.timenet.platform.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the platform, its cluster and its namespace. {@link Target} combines them with the rest. */
public final class PlatformOption {
    /** A DNS label. An empty name, as from an unset variable, would select the context's namespace or all. */
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    /** The values of {@code --on}. */
    public enum Kind {
        LOCAL,
        KIND,
        CURRENT,
        SOURCE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What {@code timenet up} may create.
     *
     * @param portBase the first port of a new local network
     * @param advertised this machine's public host name or address
     * @param zones whether a new kind cluster has a worker in each of three zones
     * @param install whether the operator may be installed on the current cluster
     * @param registry the current cluster's registry for images whose names include none
     */
    public record SetUp(
            Optional<Integer> portBase,
            Optional<String> advertised,
            boolean zones,
            boolean install,
            Optional<String> registry) {
        static final SetUp NONE = new SetUp(Optional.empty(), Optional.empty(), false, false, Optional.empty());
    }

    @Option(
            names = "--on",
            paramLabel = "PLACE",
            description =
                    "local (default): processes on this machine. kind: a kind cluster. current: the"
                            + " current kubeconfig context. source: a Kubernetes cluster built from Go "
                            + "modules (Linux, root).")
    private @Nullable Kind kind;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "Clusters only: the namespace. Default: that of the manifest, or of the kubeconfig context.")
    private Optional<String> namespace = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubeconfig context, in place of the current one. Implies --on current.")
    private Optional<String> kubeContext = Optional.empty();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig, in place of KUBECONFIG and ~/.kube/config. Implies --on current.")
    private Optional<Path> kubeconfig = Optional.empty();

    public Kind kind() {
        return Objects.requireNonNullElse(
                kind, kubeContext.isPresent() || kubeconfig.isPresent() ? Kind.CURRENT : Kind.LOCAL);
    }

    /** Whether the user has named the platform, rather than left it to the default. */
    boolean isNamed() {
        return kind != null || kind() != Kind.LOCAL;
    }

    Optional<String> namespace() {
        return namespace;
    }

    /**
     * Refuses options that contradict each other, or that the platform would ignore.
     *
     * @throws CommandException if there are any
     */
    public void check() {
        requireKind(Kind.CURRENT, "--context", kubeContext.isPresent());
        requireKind(Kind.CURRENT, "--kubeconfig", kubeconfig.isPresent());
        require(
                namespace.isEmpty() || kind() != Kind.LOCAL,
                "--namespace goes with a cluster only: add --on current, --on kind or --on source");
        namespace.ifPresent(name -> checkNamespace("--namespace", name));
    }

    static void checkNamespace(String source, String name) {
        require(
                NAMESPACE.matcher(name).matches(),
                "%s: \"%s\" is not a valid namespace: at most 63 of a-z, 0-9 and -".formatted(source, name));
    }

    /** Refuses an option, if it is given, on any other platform than this one. */
    public void requireKind(Kind place, String option, boolean given) {
        require(!given || kind() == place, "%s goes with --on %s only".formatted(option, place.text()));
    }

    /** Returns the arguments that select the same platform in another command. */
    public List<String> arguments() {
        return arguments(namespace);
    }

    List<String> arguments(Optional<String> inNamespace) {
        List<String> arguments = new ArrayList<>(List.of("--on", kind().text()));
        inNamespace.ifPresent(name -> arguments.addAll(List.of("--namespace", name)));
        arguments.addAll(CurrentCluster.options(kubeconfig, kubeContext));
        return arguments;
    }

    /** Opens the platform with default settings. */
    public Platform open(CliContext context) {
        return open(context, namespace, SetUp.NONE);
    }

    Platform open(CliContext context, Optional<String> inNamespace, SetUp setUp) {
        check();
        Optional<Cluster> cluster =
                switch (kind()) {
                    case LOCAL -> Optional.empty();
                    case KIND -> Optional.of(new KindCluster(context, KindCluster.DEFAULT_NAME, setUp.zones()));
                    case CURRENT ->
                            Optional.of(
                                    CurrentCluster.load(kubeconfig, kubeContext, setUp.install(), setUp.registry()));
                    case SOURCE -> Optional.of(new SourceCluster(context));
                };
        return cluster.<Platform>map(chosen -> new KubernetesPlatform(context, chosen, inNamespace))
                .orElseGet(() -> new LocalPlatform(context, setUp.portBase(), setUp.advertised()));
    }
}
