package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.metrics.NodeBenchMetrics;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.simulator.MeasureSimulation;
import io.timecoin.timenet.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks simulated nodes, the sync of a long chain, and networks that are idle or flooded. */
@Command(
        name = "node",
        description =
                "Measures simulated commits, the time and memory of syncing 100,000 blocks, "
                        + "idle cost, and a flood of invalid input, and prints medians. A round takes "
                        + "many minutes.")
final class BenchNode extends Benchmark {

    /** The mainnet interval, so that no slot opens while idle cost is measured. */
    private static final Duration IDLE_BLOCK_INTERVAL = Duration.ofMinutes(10);

    /** Time for startup work, such as JIT compilation, to finish. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

    /** Long enough for two pings to each peer. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(60);

    @Mixin private final RoundsOption rounds = new RoundsOption();

    @Option(names = "--blocks", description = "Number of blocks to sync. Default: ${DEFAULT-VALUE}.")
    private int blocks = 100_000;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "Any of ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    /** The parts of a round. */
    enum Part {
        SIMULATOR,
        SYNC,
        IDLE,
        FLOOD
    }

    BenchNode(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        int count = rounds.count();
        if (blocks < 1) {
            throw CommandException.badInput("--blocks must be 1 or more");
        }

        CliContext apart = sandbox.context();
        Path folder = sandbox.folder();
        Image image = sandbox.image(IMAGE);
        context.terminal().printErr("writing a chain of " + blocks + " blocks");
        Path chain = Files.createDirectory(folder.resolve("chain"));
        Subprocess.runJava(context, ForgeChain.class, chain, blocks, ForgeChain.Signatures.ALL);
        for (int i = 1; i <= count; i++) {
            announce(i, count);
            for (Part part : parts) {
                switch (part) {
                    case SIMULATOR -> simulate(i);
                    case SYNC -> new SyncRound(apart, image, chain, blocks, samples).run();
                    case IDLE -> idle(apart, image, folder.resolve("idle-" + i));
                    case FLOOD -> new FloodRound(apart, image, folder.resolve("flood-" + i), samples).run();
                }
            }
        }
    }

    private void idle(CliContext apart, Image image, Path folder) throws IOException, InterruptedException {
        try (UnsupervisedNetwork network = UnsupervisedNetwork.start(apart, image, folder, IDLE_BLOCK_INTERVAL)) {
            Thread.sleep(SETTLE_TIME);
            samples.addAll(NodeBenchMetrics.IDLE, ProcessStats.cpuPercent(network.processes(), IDLE_TIME));
        }
    }

    private void simulate(int seed) throws IOException, InterruptedException {
        for (String line : Subprocess.runJava(context, MeasureSimulation.class, seed)) {
            String[] figure = line.split(" ", -1);
            Optional.ofNullable(NodeBenchMetrics.SIMULATED.get(figure[0]))
                    .ifPresent(measure -> samples.add(measure, Double.parseDouble(figure[1])));
        }
    }
}
