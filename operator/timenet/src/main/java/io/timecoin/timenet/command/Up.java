package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Poller;
import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.operator.rollout.network.CatchUp;
import io.timecoin.timenet.command.option.DryRun;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.command.plan.PlanPrinter;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.ResultPrinter;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.NetworkManifest;
import io.timecoin.timenet.platform.Platform;
import io.timecoin.timenet.platform.ProposedChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code timenet up}, which creates, updates or resumes a network. */
@Command(
        name = "up",
        description =
                "Creates or updates the network in a manifest and waits until it runs. Without "
                        + "a file, resumes the existing network unchanged.")
final class Up implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Mixin private final ManifestArgument file = new ManifestArgument();

    @Option(names = "--dry-run", description = "Preview the change like timenet plan, with its exit codes.")
    private boolean dryRun;

    @Option(
            names = "--port-base",
            paramLabel = "PORT",
            description =
                    "Local only: the first of 100 ports for a network that is new or down; RPC from"
                            + " PORT+1, P2P from PORT+51. Default for a new network: 24100, or the next free "
                            + "block.")
    private Optional<Integer> portBase = Optional.empty();

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description =
                    "Local only: this machine's public host name or address, so that others can "
                            + "join. Without it, masternodes are unreachable from outside. Applies from each "
                            + "node's next start.")
    private Optional<String> advertised = Optional.empty();

    @Option(
            names = "--zones",
            description = "kind only: create the cluster with three workers in three zones instead of one node.")
    private boolean zones;

    @Option(
            names = "--install",
            description =
                    "Current cluster only: install the operator if it is missing. This creates "
                            + "cluster-wide objects.")
    private boolean install;

    @Option(
            names = "--registry",
            paramLabel = "REGISTRY",
            description =
                    "Current cluster only: the registry for operator and node images that name "
                            + "none, such as registry.example/time.")
    private Optional<String> registry = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            description = "text, or json for the network's endpoints and credentials.")
    private Format format = Format.TEXT;

    @Spec private CommandSpec spec = CommandSpec.create();

    Up(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        PlatformOption.SetUp setUp = new PlatformOption.SetUp(portBase, advertised, zones, install, registry);
        try (Target target = Target.of(context, on, network.name(), setUp)) {
            return dryRun ? new PlanPrinter(context, format).show("timenet up", () -> propose(target)) : apply(target);
        }
    }

    private ProposedChange propose(Target target) {
        checkOptions();
        DryRun.noteUnused(context.terminal(), spec, "--timeout", "--port-base", "--advertise", "--zones", "--install");
        return PlanPrinter.propose(context, target, file);
    }

    private int apply(Target target) throws IOException, InterruptedException {
        checkOptions();
        WaitLimit limit = timeout.limit();
        Instant start = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        context.terminal().onInterrupt("the change may not be stored yet; it is safe to repeat " + commandLine());
        Optional<NetworkClient> resumed = file.isGiven() ? Optional.empty() : resume(target);
        if (resumed.isPresent()) {
            NetworkClient running = resumed.get();
            context.terminal()
                    .printErr(
                            "network %s resumes unchanged; timenet up FILE applies a manifest"
                                    .formatted(running.name()));
            return awaitNetwork(running, WaitCondition.running(running.status()), start, limit);
        }
        NetworkManifest manifest = target.takeManifest(file);
        target.announce(manifest.name());
        NetworkClient running = target.platform().createOrUpdate(manifest);
        return awaitNetwork(running, WaitCondition.spec(running.desired().getSpec()), start, limit);
    }

    /** Returns empty if there is no network to resume. */
    private static Optional<NetworkClient> resume(Target target) throws IOException {
        Platform platform = target.platform();
        platform.start();
        Optional<String> known = platform.find(target.name()).map(NetworkClient::name);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        target.announce(known.get());
        return platform.resume(known);
    }

    private String commandLine() {
        return spec.commandLine().getParseResult().originalArgs().stream()
                .map(PrintedCommand::quote)
                .collect(Collectors.joining(" ", "timenet ", ""));
    }

    private int awaitNetwork(NetworkClient running, WaitCondition condition, Instant start, WaitLimit limit)
            throws InterruptedException {
        CliContext progress = NetworkWait.progressContext(context, format);
        NetworkWait wait = new NetworkWait(progress, running, condition, eventsBefore(start, running.events()));
        wait.await(
                limit,
                () -> {
                    awaitEstimate(running);
                    new ResultPrinter(progress.terminal(), running).running();
                });
        if (format == Format.JSON) {
            context.terminal().print(StateFiles.toJson(running.access()));
        }
        return ExitCode.OK.number();
    }

    /** Lets the overview say how long a chain that is catching up will take. */
    private static void awaitEstimate(NetworkClient running) {
        Poller.until(
                CatchUp.MIN_MEASUREMENT.multipliedBy(2),
                Duration.ofSeconds(1),
                () ->
                        Optional.ofNullable(running.status().chain())
                                .flatMap(CatchUp::of)
                                .filter(CatchUp::isMeasuring)
                                .isEmpty());
    }

    private static Set<String> eventsBefore(Instant start, List<String> events) {
        return events.stream().filter(event -> StatusLines.timeOf(event).isBefore(start)).collect(Collectors.toSet());
    }

    private void checkOptions() {
        on.requireKind(PlatformOption.Kind.LOCAL, "--port-base", portBase.isPresent());
        on.requireKind(PlatformOption.Kind.LOCAL, "--advertise", advertised.isPresent());
        on.requireKind(PlatformOption.Kind.KIND, "--zones", zones);
        on.requireKind(PlatformOption.Kind.CURRENT, "--install", install);
        on.requireKind(PlatformOption.Kind.CURRENT, "--registry", registry.isPresent());
        registry.ifPresent(Up::checkRegistry);
    }

    private static void checkRegistry(String registry) {
        if (!(registry + "/time-node:1").matches(ImageReference.PATTERN)) {
            throw CommandException.badInput(
                    "--registry \"%s\" is not a valid registry: give its host and path, such as registry.example/time"
                            .formatted(registry));
        }
    }
}
