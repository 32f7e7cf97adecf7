package io.timecoin.tools.bench;

import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.image.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures the CPU usage of idle, connected masternodes.
 *
 * @param folder the directory for their files; created if missing
 */
record IdleRound(Machine machine, Image image, Path folder, Samples samples) {
    /** The mainnet interval, so that no slot opens during the measurement. */
    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);

    /** Time for startup work, such as JIT compilation, to finish. */
    private static final Duration SETTLE = Duration.ofSeconds(20);

    /** Long enough for two pings to each peer. */
    private static final Duration REST = Duration.ofSeconds(60);

    void run() throws IOException, InterruptedException {
        try (BareNetwork network = BareNetwork.start(machine, image, folder, BLOCK_INTERVAL)) {
            Thread.sleep(SETTLE);
            List<Duration> before = used(network);
            Thread.sleep(REST);
            List<Duration> after = used(network);
            for (int i = 0; i < before.size(); i++) {
                samples.add(
                        NodeMeasures.IDLE,
                        100.0
                                * (double) after.get(i).minus(before.get(i)).toMillis()
                                / (double) REST.toMillis());
            }
        }
    }

    private static List<Duration> used(BareNetwork network) {
        return network.processes().stream().map(ProcessFigures::processorTime).toList();
    }
}
