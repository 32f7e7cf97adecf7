package io.timecoin.bench;

import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.load.GarbageFlood;
import io.timecoin.bench.metrics.NodeBenchMetrics;
import io.timecoin.bench.metrics.NodeLogTimings;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how much a flood of invalid input to one masternode slows the network's commits. Quiet and flooded periods
 * alternate, so that background load affects both equally.
 *
 * @param folder the directory for the nodes' files; created if missing
 */
record FloodRound(CliContext context, Image image, Path folder, Samples samples) {
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofSeconds(12);
    private static final int PERIODS = 4;

    void run() throws IOException, InterruptedException {
        List<Double> calm = new ArrayList<>();
        List<Double> flooded = new ArrayList<>();
        try (UnsupervisedNetwork network = UnsupervisedNetwork.start(context, image, folder, BLOCK_INTERVAL)) {
            commits(network);
            for (int i = 0; i < PERIODS; i++) {
                calm.addAll(commits(network));
                try (GarbageFlood flood = GarbageFlood.start(network.port(0))) {
                    flooded.addAll(commits(network));
                    samples.add(NodeBenchMetrics.FLOOD, flood.megabytesPerSecond());
                }
            }
        }
        if (calm.isEmpty() || flooded.isEmpty()) {
            throw CommandException.failed("benchmark aborted: its network decided no blocks");
        }
        samples.add(NodeBenchMetrics.BASELINE_COMMIT, Samples.median(calm));
        samples.add(NodeBenchMetrics.FLOODED_COMMIT, Samples.median(flooded));
        samples.add(NodeBenchMetrics.FLOOD_SLOWDOWN, 100 * (Samples.median(flooded) / Samples.median(calm) - 1));
    }

    /** Waits for one period and returns all nodes' commit times in it, in milliseconds. */
    private static List<Double> commits(UnsupervisedNetwork network) throws InterruptedException {
        NodeLogTimings before = network.logs();
        Thread.sleep(PERIOD);
        return network.logs().since(before).commits();
    }
}
