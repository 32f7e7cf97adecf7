package io.timecoin.tools.bench;

import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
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
    private static final Duration REST = Duration.ofSeconds(10);

    @Mixin private final RoundsOption rounds = new RoundsOption();

    BenchStart(Machine machine) {
        super(machine);
    }

    @Override
    void measure(SeparateMachine apart) throws IOException, InterruptedException {
        int count = rounds.count();
        List.of(IMAGE, NEXT_IMAGE).forEach(apart::image);
        for (int i = 1; i <= count; i++) {
            announce(i, count);
            round(apart);
        }
    }

    private void round(SeparateMachine apart) throws IOException, InterruptedException {
        try {
            samples.add(StartMeasures.UP, apart.up());
            NetworkFolder network = apart.machine().networks().existing(Optional.empty());
            measureRest(network.nodes());
            samples.add(StartMeasures.HELP, 1_000 * apart.seconds("--help"));
            samples.add(StartMeasures.COMMAND, 1_000 * apart.seconds("status"));
            List<List<String>> before = logs(network.nodes());
            readFirstStart(before);
            samples.add(StartMeasures.UPGRADE, apart.seconds("upgrade", "--image", NEXT_IMAGE));
            readUpgrade(before, logs(network.nodes()));
            network.status().history().stream()
                    .findFirst()
                    .map(RolloutRecord::missedSlots)
                    .ifPresent(missed -> samples.add(StartMeasures.MISSED_SLOTS, (double) missed));
        } finally {
            apart.down();
        }
    }

    private void measureRest(List<NodeFolder> nodes) throws IOException, InterruptedException {
        List<ProcessHandle> handles =
                nodes.stream().flatMap(node -> node.running().stream()).toList();
        List<Duration> before = handles.stream().map(ProcessFigures::processorTime).toList();
        Thread.sleep(REST);
        for (int i = 0; i < handles.size(); i++) {
            Duration used = ProcessFigures.processorTime(handles.get(i)).minus(before.get(i));
            samples.add(
                    StartMeasures.CPU, 100.0 * (double) used.toMillis() / (double) REST.toMillis());
            ProcessFigures.residentMegabytes(handles.get(i))
                    .ifPresent(size -> samples.add(StartMeasures.MEMORY, size));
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
        NodeLogFigures figures = new NodeLogFigures(logs);
        samples.addAll(StartMeasures.COMMIT, figures.commits());
        figures.mesh().ifPresent(mesh -> samples.add(StartMeasures.MESH, (double) mesh.toMillis()));
    }

    /** Reads the per-node timings from the upgrade, when one node started at a time while the others ran. */
    private void readUpgrade(List<List<String>> before, List<List<String>> after) {
        NodeLogFigures figures =
                new NodeLogFigures(
                        IntStream.range(0, after.size())
                                .mapToObj(i ->
                                        after.get(i)
                                                .subList(before.get(i).size(), after.get(i).size()))
                                .toList());
        samples.addAll(StartMeasures.NODE_START, figures.starts());
        samples.addAll(StartMeasures.HANDSHAKE, figures.handshakes());
    }
}
