package io.timecoin.timenet.command.option;

import static io.timecoin.cli.CommandException.require;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.NetworkSelector;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.output.NetworkHints;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.NetworkManifest;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a command acts on: the platform, the cluster, the user, the namespace and the network. Options, arguments and
 * the manifest override the kubeconfig, and must agree with each other. Each method throws a {@link CommandException}
 * if they do not.
 *
 * <p>The platform is opened at its first use, once the manifest has been read, and stays the same from then on.
 */
public final class Target implements AutoCloseable {
    private final CliContext context;
    private final PlatformOption on;
    private final Function<Optional<String>, Platform> platformIn;
    private Optional<String> name;
    private Optional<String> namespace;
    private @Nullable Platform platform;

    /**
     * Creates the target, and makes the commands in further messages repeat its selection.
     *
     * @param platformIn opens the platform in a namespace
     */
    public Target(
            CliContext context,
            PlatformOption on,
            Optional<String> name,
            Function<Optional<String>, Platform> platformIn) {
        this.context = context;
        this.on = on;
        this.name = name;
        this.namespace = on.namespace();
        this.platformIn = platformIn;
        context.terminal().completeHints(message -> hints().complete(message));
    }

    /** Returns the target that the options select. */
    public static Target of(CliContext context, PlatformOption on, Optional<String> name) {
        return of(context, on, name, PlatformOption.SetUp.NONE);
    }

    /** Returns the target of a command that may create a network or its cluster. */
    public static Target of(CliContext context, PlatformOption on, Optional<String> name, PlatformOption.SetUp setUp) {
        return new Target(context, on, name, namespace -> on.open(context, namespace, setUp));
    }

    private NetworkHints hints() {
        return isLocal()
                ? new NetworkHints(name.filter(Networks.of(context)::needsName), List.of())
                : new NetworkHints(name, on.arguments(namespace));
    }

    public boolean isLocal() {
        return on.kind() == PlatformOption.Kind.LOCAL;
    }

    /** Returns the network's name, if anything has named it. */
    public Optional<String> name() {
        return name;
    }

    /** Selects the network that an argument names, if there is one. */
    public void takeArgument(Optional<String> argument) {
        if (argument.isPresent() && name.isPresent() && !argument.equals(name)) {
            throw CommandException.badInput(
                    "two networks are named, %s and %s; name one".formatted(argument.get(), name.get()));
        }
        name = argument.or(() -> name);
    }

    /**
     * Reads a manifest, and selects the network and the namespace that it names. Call this before any other use of the
     * platform, unless no file is given: the example names neither, and takes the selected ones.
     */
    public NetworkManifest takeManifest(ManifestArgument file) {
        on.check();
        if (!file.isGiven()) {
            platform().requireNothingRetained(name);
        }
        NetworkManifest manifest = file.read(context, name.filter(_ -> !file.isGiven()));
        String source = manifest.source();
        name = agreedWith(source, "metadata.name", manifest.name(), "-n", name);
        Optional.ofNullable(manifest.network().getMetadata().getNamespace())
                .filter(inFile -> !inFile.isEmpty())
                .ifPresent(inFile -> takeNamespace(source, inFile));
        return manifest;
    }

    private void takeNamespace(String source, String inFile) {
        if (isLocal()) {
            require(
                    on.isNamed(),
                    "nothing was changed: %s is for the namespace %s of a cluster; name that with --on, or run it on this machine with --on local"
                            .formatted(source, inFile));
            context.terminal().printErr("metadata.namespace of %s does not apply on this machine".formatted(source));
        } else {
            PlatformOption.checkNamespace("metadata.namespace", inFile);
            namespace = agreedWith(source, "metadata.namespace", inFile, "--namespace", namespace);
        }
    }

    private static Optional<String> agreedWith(
            String source, String field, String inFile, String option, Optional<String> given) {
        require(
                given.orElse(inFile).equals(inFile),
                "nothing was changed: %s has the %s %s, but %s names %s; make them agree, or leave out %4$s"
                        .formatted(source, field, inFile, option, given.orElse("")));
        return Optional.of(inFile);
    }

    /** Refuses every other selection beside an option that names its own target, such as {@code --rpc-url}. */
    public void requireOnly(String option) {
        on.check();
        require(name.isEmpty() && isLocal(), option + " chooses the network; leave out -n and --on");
    }

    public Platform platform() {
        Platform opened = platform;
        if (opened == null) {
            opened = platformIn.apply(namespace);
            platform = opened;
        }
        return opened;
    }

    /** Returns the network, which must exist, for a command that changes nothing. */
    public NetworkClient network() {
        return platform().network(name);
    }

    /** Like {@link #network}, for a command that runs on this machine only. */
    public LocalNetwork localNetwork() {
        on.check();
        return new LocalNetwork(context, Networks.of(context).existing(name));
    }

    /** Returns the network, which must exist, and tells the user that it is about to be changed. */
    public NetworkClient networkToChange() {
        NetworkClient network = network();
        announce(network.name());
        return network;
    }

    /** Names the whole target. A command calls this before its first change. */
    public void announce(String network) {
        context.terminal().printErr("target: network %s on %s".formatted(network, platform().identity()));
    }

    /**
     * Asks before a command destroys data of a network that is only the default among several. A script, whose standard
     * input is no terminal, is not asked.
     *
     * @param command the subcommand of timenet, for the advice after a refusal
     * @param question names the network and what is destroyed
     * @throws CommandException unless the user confirms
     */
    public void confirmDefault(String command, String question) throws IOException {
        Terminal terminal = context.terminal();
        NetworkSelector networks = platform().selector();
        if (name.isPresent() || networks.known().size() < 2 || !terminal.isInputTyped()) {
            return;
        }
        String choices =
                "There are several networks on %s: %s."
                        .formatted(networks.place(), String.join(", ", networks.known()));
        if (!terminal.confirm(choices + "\n" + question)) {
            throw CommandException.badInput(
                    "nothing was changed; name the network: timenet " + command + " -n NAME ...");
        }
    }

    @Override
    public void close() {
        if (platform != null) {
            platform.close();
        }
    }
}
