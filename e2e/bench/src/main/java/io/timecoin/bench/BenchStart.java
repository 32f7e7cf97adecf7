package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.NodeLogTimings;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.StartupBenchMetrics;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Benchmarks a network's startup, idle cost and upgrade. */
@Command(
        name = "start",
        description =
                "Starts, measures, upgrades and removes the default network, and prints "
                        + "medians. A round takes about 90 seconds.")
final class BenchStart extends Benchmark {

    /** The period over which idle CPU time is measured. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    @Mixin private final RoundsOption rounds = new RoundsOption();

    BenchStart(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        int count = rounds.count();
        List.of(IMAGE, NEXT_IMAGE).forEach(sandbox::image);
        for (int i = 1; i <= count; i++) {
            announce(i, count);
            round(sandbox);
            new StartupCacheRound(sandbox, samples).run();
        }
    }

    private void round(BenchSandbox sandbox) throws IOException, InterruptedException {
        try {
            samples.add(StartupBenchMetrics.UP, sandbox.up());
            NetworkFolder network = sandbox.network();
            measureIdle(sandbox.nodeProcesses());
            samples.add(StartupBenchMetrics.HELP, 1_000 * sandbox.seconds("--help"));
            samples.add(StartupBenchMetrics.COMMAND, 1_000 * sandbox.seconds("status"));
            List<Path> logs = network.nodes().stream().map(NodeFolder::log).toList();
            NodeLogTimings before = NodeLogTimings.read(logs);
            readFirstStart(before);
            samples.add(StartupBenchMetrics.UPGRADE, sandbox.seconds("upgrade", "--image", NEXT_IMAGE));
            readUpgrade(NodeLogTimings.read(logs).since(before));
            network.status().history().stream()
                    .findFirst()
                    .map(RolloutRecord::missedSlots)
                    .ifPresent(missed -> samples.add(StartupBenchMetrics.MISSED_SLOTS, (double) missed));
        } finally {
            sandbox.down();
        }
    }

    private void measureIdle(List<ProcessHandle> handles) throws IOException, InterruptedException {
        samples.addAll(StartupBenchMetrics.CPU, ProcessStats.cpuPercent(handles, IDLE_TIME));
        for (ProcessHandle handle : handles) {
            ProcessStats.residentMegabytes(handle).ifPresent(size -> samples.add(StartupBenchMetrics.MEMORY, size));
        }
    }

    /** Reads the network-wide timings from the first start, when all nodes started together. */
    private void readFirstStart(NodeLogTimings timings) {
        samples.addAll(StartupBenchMetrics.COMMIT, timings.commits());
        timings.mesh().ifPresent(mesh -> samples.add(StartupBenchMetrics.MESH, (double) mesh.toMillis()));
    }

    /** Reads the per-node timings from the upgrade, when one node started at a time while the others ran. */
    private void readUpgrade(NodeLogTimings timings) {
        samples.addAll(StartupBenchMetrics.NODE_START, timings.starts());
        samples.addAll(StartupBenchMetrics.HANDSHAKE, timings.handshakes());
    }
}
