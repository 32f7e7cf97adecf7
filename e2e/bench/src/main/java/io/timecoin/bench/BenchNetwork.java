package io.timecoin.bench;

import io.timecoin.bench.metrics.RolloutBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Starts and upgrades a network for the rollout benchmark.
 *
 * @param folder the directory for its manifests
 * @param masternodes the number of masternodes
 */
record BenchNetwork(CliContext context, PlatformOption on, Platform platform, Path folder, int masternodes) {

    private static final double MILLIS_PER_SECOND = 1e3;

    private String name() {
        return "bench-" + masternodes;
    }

    /** Returns the manifest, with the gates of the local example and a 2 s block interval. */
    private String manifest(String image, String strategy) {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: %s}
        spec:
          image: %s
          chain: {network: Testnet, blockInterval: 2s}
          masternodes: [{name: gold, tier: Gold, replicas: %d}]
          rollout:
            strategy: %s
            gates: {handshakes: {stableFor: 4s}, interval: 1s}
        """
                .formatted(name(), image, masternodes, strategy);
    }

    /** Starts the network and upgrades it once. */
    void measureStartAndUpgrade(Samples samples) throws IOException {
        RolloutStatus start = start();
        samples.add(RolloutBenchMetrics.FOUR_RUNNING, seconds(created(start), completed(start)));
        RolloutStatus upgrade = apply(Benchmark.NEXT_IMAGE, "Parallel");
        samples.add(RolloutBenchMetrics.FOUR_UPGRADED, seconds(upgrade.startedAt(), completed(upgrade)));
        samples.add(RolloutBenchMetrics.FOUR_MISSED, (double) upgrade.missedSlots());
    }

    /** Starts the network, upgrades it in waves, and then downgrades it one by one. */
    void compare(Samples samples) throws IOException {
        start();
        RolloutStatus waves = apply(Benchmark.NEXT_IMAGE, "Parallel");
        RolloutStatus single = apply(Benchmark.IMAGE, "OneByOne");
        double wavesTime = seconds(waves.startedAt(), completed(waves));
        double singleTime = seconds(single.startedAt(), completed(single));
        samples.add(RolloutBenchMetrics.WAVES, waves.wave());
        samples.add(RolloutBenchMetrics.WAVES_TIME, wavesTime);
        samples.add(RolloutBenchMetrics.WAVES_MISSED, (double) waves.missedSlots());
        samples.add(RolloutBenchMetrics.SINGLE_WAVES, single.wave());
        samples.add(RolloutBenchMetrics.SINGLE_TIME, singleTime);
        samples.add(RolloutBenchMetrics.SINGLE_MISSED, (double) single.missedSlots());
        samples.add(RolloutBenchMetrics.RATIO, wavesTime / singleTime);
    }

    void takeDown() {
        run(command("down", "-n", name(), "--data"));
    }

    /** Starts the network; a local one uses free ports. */
    private RolloutStatus start() throws IOException {
        if (on.kind() != PlatformOption.Kind.LOCAL) {
            return apply(Benchmark.IMAGE, "Parallel");
        }
        String base = Integer.toString(PortBlock.anyFree(PortBlock.SLOTS).base());
        return apply(Benchmark.IMAGE, "Parallel", "--port-base", base);
    }

    /** Applies the manifest, waits, and returns the resulting rollout. */
    private RolloutStatus apply(String image, String strategy, String... more) throws IOException {
        Path file = folder.resolve(name() + ".yaml");
        Files.writeString(file, manifest(image, strategy));
        List<String> arguments = command("up", file.toString());
        arguments.addAll(List.of(more));
        run(arguments);
        return Optional.ofNullable(client().status().rollout())
                .orElseThrow(() -> CommandException.failed(name() + " reports no rollout"));
    }

    private NetworkClient client() {
        return platform.network(Optional.of(name()));
    }

    /** Returns the creation timestamp on a cluster, or else the start of the first rollout. */
    private Instant created(RolloutStatus first) {
        return Optional.ofNullable(client().desired().getMetadata().getCreationTimestamp())
                .map(Instant::parse)
                .orElse(first.startedAt());
    }

    private static Instant completed(RolloutStatus rollout) {
        return Objects.requireNonNull(rollout.completedAt(), "up returns when it is complete");
    }

    private static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / MILLIS_PER_SECOND;
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addAll(on.arguments());
        return command;
    }

    private void run(List<String> arguments) {
        if (TimenetCommand.commandLine(context).execute(arguments.toArray(String[]::new)) != 0) {
            throw CommandException.failed("benchmark aborted: timenet " + String.join(" ", arguments) + " failed");
        }
    }
}
