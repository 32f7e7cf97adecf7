package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.NodeLogTimings;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.StartupBenchMetrics;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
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
        }
    }

    private void round(BenchSandbox sandbox) throws IOException, InterruptedException {
        try {
            samples.add(StartupBenchMetrics.UP, sandbox.up());
            NetworkFolder network = Networks.of(sandbox.context()).existing(Optional.empty());
            measureIdle(network.nodes());
            samples.add(StartupBenchMetrics.HELP, 1_000 * sandbox.seconds("--help"));
            samples.add(StartupBenchMetrics.COMMAND, 1_000 * sandbox.seconds("status"));
            List<List<String>> before = logs(network.nodes());
            readFirstStart(before);
            samples.add(
                    StartupBenchMetrics.UPGRADE, sandbox.seconds("upgrade", "--image", NEXT_IMAGE));
            readUpgrade(before, logs(network.nodes()));
            network.status().history().stream()
                    .findFirst()
                    .map(RolloutRecord::missedSlots)
                    .ifPresent(missed ->
                            samples.add(StartupBenchMetrics.MISSED_SLOTS, (double) missed));
        } finally {
            sandbox.down();
        }
    }

    private void measureIdle(List<NodeFolder> nodes) throws IOException, InterruptedException {
        List<ProcessHandle> handles =
                nodes.stream().flatMap(node -> node.running().stream()).toList();
        List<Duration> before = handles.stream().map(ProcessStats::cpuTime).toList();
        Thread.sleep(IDLE_TIME);
        for (int i = 0; i < handles.size(); i++) {
            Duration used = ProcessStats.cpuTime(handles.get(i)).minus(before.get(i));
            samples.add(
                    StartupBenchMetrics.CPU,
                    100.0 * (double) used.toMillis() / (double) IDLE_TIME.toMillis());
            ProcessStats.residentMegabytes(handles.get(i))
                    .ifPresent(size -> samples.add(StartupBenchMetrics.MEMORY, size));
        }
    }

    private static List<List<String>> logs(List<NodeFolder> nodes) {
        return nodes.stream()
                .map(node -> StateFiles.readText(node.log()).orElse(""))
                .map(text -> text.lines().toList())
                .toList();
    }

    /** Reads the network-wide timings from the first start, when all nodes started together. */
    private void readFirstStart(List<List<String>> logs) {
        NodeLogTimings timings = new NodeLogTimings(logs);
        samples.addAll(StartupBenchMetrics.COMMIT, timings.commits());
        timings.mesh()
                .ifPresent(mesh -> samples.add(StartupBenchMetrics.MESH, (double) mesh.toMillis()));
    }

    /** Reads the per-node timings from the upgrade, when one node started at a time while the others ran. */
    private void readUpgrade(List<List<String>> before, List<List<String>> after) {
        NodeLogTimings timings =
                new NodeLogTimings(
                        IntStream.range(0, after.size())
                                .mapToObj(i ->
                                        after.get(i)
                                                .subList(before.get(i).size(), after.get(i).size()))
                                .toList());
        samples.addAll(StartupBenchMetrics.NODE_START, timings.starts());
        samples.addAll(StartupBenchMetrics.HANDSHAKE, timings.handshakes());
    }
}
