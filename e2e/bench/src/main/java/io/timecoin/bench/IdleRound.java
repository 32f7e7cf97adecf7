package io.timecoin.bench;

import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.metrics.NodeBenchMetrics;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Measures the CPU usage of idle, connected masternodes.
 *
 * @param folder the directory for their files; created if missing
 */
record IdleRound(CliContext context, Image image, Path folder, Samples samples) {
    /** The mainnet interval, so that no slot opens during the measurement. */
    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);

    /** Time for startup work, such as JIT compilation, to finish. */
    private static final Duration SETTLE = Duration.ofSeconds(20);

    /** Long enough for two pings to each peer. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(60);

    void run() throws IOException, InterruptedException {
        try (UnsupervisedNetwork network =
                UnsupervisedNetwork.start(context, image, folder, BLOCK_INTERVAL)) {
            Thread.sleep(SETTLE);
            samples.addAll(
                    NodeBenchMetrics.IDLE, ProcessStats.cpuPercent(network.processes(), IDLE_TIME));
        }
    }
}
