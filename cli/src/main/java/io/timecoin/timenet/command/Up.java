package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Format;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.kubernetes.CurrentCluster;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.place.Place;
import io.timecoin.timenet.place.PlacedNetwork;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet up}, which creates, updates or resumes a network. */
@Command(
        name = "up",
        description =
                "Creates or updates the network in a manifest and waits until it runs. Without "
                        + "a file, resumes the existing network unchanged.")
final class Up implements Callable<Integer> {
    private final Machine machine;
    @Mixin private final PlaceOption on = new PlaceOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Mixin private final NetworkFile file = new NetworkFile();

    @Option(
            names = "--dry-run",
            description = "Preview the change like timenet plan, with its exit codes.")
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
            description =
                    "kind only: create the cluster with three workers in three zones instead of one node.")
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

    Up(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        CurrentCluster cluster = new CurrentCluster(install, registry);
        if (dryRun) {
            try (Place place = on.open(machine, portBase, advertised, zones, cluster)) {
                return new Planning(machine, format).show(place, file, network.name());
            }
        }
        WaitLimit limit = timeout.limit();
        Instant start = machine.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        try (Place place = on.open(machine, portBase, advertised, zones, cluster)) {
            Optional<PlacedNetwork> resumed =
                    file.isGiven() ? Optional.empty() : place.resume(network.name());
            if (resumed.isPresent()) {
                PlacedNetwork running = resumed.get();
                machine.terminal()
                        .say(
                                "network %s resumes unchanged; timenet up FILE applies a manifest"
                                        .formatted(running.name()));
                return follow(running, Goal.running(running.status()), start, limit);
            }
            PlacedNetwork running =
                    place.bringUp(
                            file.read(machine, network.name()), file.path(machine).toString());
            return follow(running, Goal.spec(running.desired().getSpec()), start, limit);
        }
    }

    private int follow(PlacedNetwork running, Goal goal, Instant start, WaitLimit limit)
            throws InterruptedException {
        int exitCode =
                new NetworkWait(progress(), running, goal, eventsBefore(start, running.events()))
                        .await(limit, NetworkWait::printOverview);
        if (format == Format.JSON) {
            machine.terminal().print(StateFiles.toJson(running.access()));
        }
        return exitCode;
    }

    /** With JSON output, progress goes to standard error. */
    private Machine progress() {
        PrintStream err = machine.terminal().err();
        return switch (format) {
            case TEXT -> machine;
            case JSON ->
                    new Machine(
                            machine.directories(),
                            machine.java(),
                            machine.checkout(),
                            machine.clock(),
                            new Terminal(err, err, false));
        };
    }

    private static Set<String> eventsBefore(Instant start, List<String> events) {
        return events.stream()
                .filter(event -> StatusLines.timeOf(event).isBefore(start))
                .collect(Collectors.toSet());
    }

    private void checkOptions() {
        only(PlaceOption.Kind.LOCAL, "--port-base", portBase.isPresent());
        only(PlaceOption.Kind.LOCAL, "--advertise", advertised.isPresent());
        only(PlaceOption.Kind.KIND, "--zones", zones);
        only(PlaceOption.Kind.CURRENT, "--install", install);
        only(PlaceOption.Kind.CURRENT, "--registry", registry.isPresent());
        registry.ifPresent(Up::checkRegistry);
    }

    private static void checkRegistry(String registry) {
        if (!(registry + "/time-node:1").matches(ImageReference.PATTERN)) {
            throw CommandException.badInput(
                    "--registry \"%s\" is not a valid registry: give its host and path, such as registry.example/time"
                            .formatted(registry));
        }
    }

    private void only(PlaceOption.Kind place, String option, boolean given) {
        if (given && on.kind() != place) {
            throw CommandException.badInput(
                    "%s goes with --on %s only"
                            .formatted(option, place.name().toLowerCase(Locale.ROOT)));
        }
    }
}
