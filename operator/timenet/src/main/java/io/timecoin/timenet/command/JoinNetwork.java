package io.timecoin.timenet.command;

import io.timecoin.api.JoinLine;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.local.ImageSource;
import io.timecoin.timenet.output.NetworkHints;
import io.timecoin.timenet.platform.ManifestLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code timenet join}, which writes a manifest for joining an existing chain and applies it. */
@Command(
        name = "join",
        description =
                "Joins an existing network by its join string: writes a manifest and applies "
                        + "it. Without --masternodes, runs one full node.")
final class JoinNetwork implements Callable<Integer> {
    /** The default network name, which also names the manifest file. */
    private static final String DEFAULT_NAME = "joined";

    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "LINE",
            description = "The join string (time-join:...) from that network's timenet status.")
    private List<String> line = new ArrayList<>();

    @Option(
            names = {"-n", "--network"},
            paramLabel = "NAME",
            description = "The local name of the network. Default: joined.")
    private String name = DEFAULT_NAME;

    @Option(
            names = "--masternodes",
            paramLabel = "N",
            description =
                    "Number of masternodes to register. Each locks its tier's collateral, and votes once other owners endorse it.")
    private int masternodes;

    @Option(
            names = "--tier",
            paramLabel = "TIER",
            description = "Free, Bronze, Silver or Gold. Default: Free on Testnet, otherwise Bronze.")
    private Optional<Tier> tier = Optional.empty();

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "The node image. Default: the one that timenet up uses.")
    private Optional<String> image = Optional.empty();

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description = "Local only: the public host name or address of this machine, if it is behind NAT.")
    private Optional<String> advertised = Optional.empty();

    @Option(names = "--port-base", paramLabel = "PORT", description = "Local only: as for timenet up.")
    private Optional<Integer> portBase = Optional.empty();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The manifest to write. Default: NAME.yaml in the current directory.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--timeout", paramLabel = "TIME", description = "As for timenet up.")
    private Optional<String> timeout = Optional.empty();

    /** The values of {@code --tier}. */
    enum Tier {
        FREE,
        BRONZE,
        SILVER,
        GOLD
    }

    JoinNetwork(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        checkOptions();
        JoinLine chain = chain();
        Path path = file.orElseGet(() -> Path.of(name + ".yaml"));
        context.terminal().completeHints(hints()::complete);
        String apply = "timenet up " + PrintedCommand.quote(path.toString());
        if (Files.exists(path)) {
            throw CommandException.badInput(
                    "%s exists already: edit it, then apply it with %s; or delete it to join afresh"
                            .formatted(path, apply));
        }
        context.terminal()
                .onInterrupt(
                        "no network was created; if %s was written, delete it and repeat the command".formatted(path));
        Files.writeString(path, text(chain), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        context.terminal().printErr(path + " was written; apply later edits with " + apply);
        List<String> up = up(path, chain);
        return TimenetCommand.commandLine(context, up).execute(up.toArray(String[]::new));
    }

    /** Refuses what {@code timenet up} would, before the manifest is written. */
    private void checkOptions() {
        // Opening the platform loads the kubeconfig's context, and contacts nothing.
        on.open(context).close();
        on.requireKind(PlatformOption.Kind.LOCAL, "--advertise", advertised.isPresent());
        on.requireKind(PlatformOption.Kind.LOCAL, "--port-base", portBase.isPresent());
        CommandException.require(masternodes >= 0, "--masternodes: 0 or more, not " + masternodes);
        CommandException.require(tier.isEmpty() || masternodes > 0, "--tier goes with --masternodes only");
    }

    /** The manifest names the network. */
    private NetworkHints hints() {
        return new NetworkHints(Optional.empty(), on.kind() == PlatformOption.Kind.LOCAL ? List.of() : on.arguments());
    }

    private JoinLine chain() {
        return CommandException.validate(() -> JoinLine.parse(String.join(" ", line)));
    }

    private List<String> up(Path path, JoinLine chain) {
        List<String> arguments = new ArrayList<>(List.of("up", path.toString()));
        arguments.addAll(on.arguments());
        portBase.ifPresent(port -> arguments.add("--port-base=" + port));
        timeout.ifPresent(limit -> arguments.add("--timeout=" + limit));
        if (on.kind() == PlatformOption.Kind.LOCAL) {
            advertised
                    .or(() -> LocalAddressFinder.sourceAddressFor(chain.addresses()))
                    .ifPresent(host -> arguments.add("--advertise=" + host));
        }
        return arguments;
    }

    private String text(JoinLine chain) {
        return """
        # A network that joins an existing chain. After editing this file, apply it with `timenet up FILE`.
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata:
          name: %s
        spec:
          image: %s
          chain:
            network: %s
            join:
              genesisHash: %s
              trusted: {height: %d, hash: %s}
          peers:
        %s
          masternodes:
          - %s
        """
                        .formatted(
                                name,
                                image.orElseGet(this::defaultImage),
                                capitalized(chain.network()),
                                chain.genesisHash(),
                                chain.height(),
                                chain.hash(),
                                chain.addresses().stream()
                                        .map("  - {address: \"%s\"}"::formatted)
                                        .collect(Collectors.joining("\n")),
                                pool(chain))
                + recovery(chain);
    }

    private static String recovery(JoinLine chain) {
        return chain.recoveries().isEmpty()
                ? ""
                : "  recovery:\n    accepted: [%s]\n".formatted(String.join(", ", chain.recoveries()));
    }

    /** Locally, the default tag may hold an older build that another network runs and that cannot follow this chain. */
    private String defaultImage() {
        Optional<ImageReference> local =
                on.kind() == PlatformOption.Kind.LOCAL ? new ImageSource(context).ofCheckout() : Optional.empty();
        return local.map(ImageReference::toString)
                .orElseGet(() ->
                        new ManifestLoader().read(new ManifestArgument().path(context), _ -> {}).getSpec().image());
    }

    private String pool(JoinLine chain) {
        if (masternodes == 0) {
            return "{name: follower, tier: None, replicas: 1}    # no masternode: it follows the chain";
        }
        Tier usual = chain.network().equals("testnet") ? Tier.FREE : Tier.BRONZE;
        String chosen = capitalized(tier.orElse(usual).name());
        // The chain's founder usually names pools after their tiers too.
        return "{name: joined-%s, tier: %s, replicas: %d}"
                .formatted(chosen.toLowerCase(Locale.ROOT), chosen, masternodes);
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1).toLowerCase(Locale.ROOT);
    }
}
