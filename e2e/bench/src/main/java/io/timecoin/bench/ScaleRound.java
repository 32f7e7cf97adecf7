package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.MetricTarget;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.local.process.SupervisorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs {@link BenchScale} for one network size. */
final class ScaleRound {
    /** The measurements that follow the start. */
    enum Part {
        FREEZE,
        IDLE,
        UPGRADE
    }

    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);
    private static final int OVERDUE = 3;

    /** Far above every target, so that a missed target is still measured. */
    private static final Duration TIMEOUT = Duration.ofMinutes(45);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The heartbeat interval, and how long the processes are frozen. */
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final BenchSandbox sandbox;
    private final int size;
    private final Samples samples;
    private final PortBlock ports;
    private final Instant genesis;

    ScaleRound(BenchSandbox sandbox, int size, Samples samples) {
        this.sandbox = sandbox;
        this.size = size;
        this.samples = samples;
        this.ports = PortBlock.anyFree(size);
        this.genesis =
                now().minus(BLOCK_INTERVAL.multipliedBy(OVERDUE))
                        .minus(MINUTE)
                        .truncatedTo(ChronoUnit.SECONDS);
    }

    void run(Set<Part> parts) throws IOException, InterruptedException {
        start();
        if (parts.contains(Part.IDLE)) {
            idle();
        }
        if (parts.contains(Part.FREEZE)) {
            freeze();
        }
        if (parts.contains(Part.UPGRADE)) {
            upgrade();
        }
    }

    private void start() throws IOException {
        Path file = Files.writeString(sandbox.folder().resolve("scale.yaml"), manifest());
        long start = System.nanoTime();
        List<NodeStatus> statuses =
                runUntilAll(
                        status ->
                                status.chain().height() >= OVERDUE
                                        && status.peers().size() == size - 1,
                        "up",
                        file.toString(),
                        "--port-base=" + ports.base());
        add("full mesh and three blocks", "s", Samples.secondsSince(start));
        long begun = statuses.stream().mapToLong(status -> status.handshakes().begun()).sum();
        add("handshakes for each pair", BenchMetric.TIMES, (double) begun / (size * (size - 1)));
    }

    /** Times an upgrade until all nodes are ready, without the final gate, whose wait does not depend on size. */
    private void upgrade() throws IOException, InterruptedException {
        // An upgrade during the first rollout would replace that one.
        sandbox.seconds("up");
        long start = System.nanoTime();
        runUntilAll(
                status ->
                        Benchmark.NEXT_IMAGE.endsWith(":" + status.version())
                                && status.readiness().ready(),
                "upgrade",
                "--image=" + Benchmark.NEXT_IMAGE);
        add("upgrade replaces all", "s", Samples.secondsSince(start));
    }

    /** Runs a command until the condition holds for every node; the network continues without the command. */
    private List<NodeStatus> runUntilAll(Predicate<NodeStatus> condition, String... arguments)
            throws IOException {
        Process command = sandbox.start(arguments);
        try {
            return awaitAll(condition, () -> !command.isAlive() && command.exitValue() != 0);
        } finally {
            command.destroy();
        }
    }

    private void idle() throws IOException, InterruptedException {
        // The JIT compiler and the first heartbeats are not idle work.
        Thread.sleep(MINUTE);
        List<ProcessHandle> all =
                Stream.concat(
                                nodes().stream(),
                                new SupervisorProcess(sandbox.network()).running().stream())
                        .toList();
        double cpu = ProcessStats.cpuPercent(all, MINUTE).stream().reduce(0.0, Double::sum);
        add("idle CPU with the supervisor, of one core", "%", cpu);
        for (ProcessHandle node : nodes()) {
            ProcessStats.residentMegabytes(node)
                    .ifPresent(megabytes -> samples.add(measure("idle memory", "MB"), megabytes));
        }
    }

    /** Freezes all nodes just as the next slot opens, while the first votes are in flight. */
    private void freeze() throws IOException, InterruptedException {
        List<ProcessHandle> nodes = nodes();
        long height = Duration.between(genesis, now()).dividedBy(BLOCK_INTERVAL) + 1;
        Thread.sleep(Duration.between(now(), genesis.plus(BLOCK_INTERVAL.multipliedBy(height))));
        signal("STOP", nodes);
        try {
            Thread.sleep(MINUTE);
        } finally {
            signal("CONT", nodes);
        }
        long start = System.nanoTime();
        awaitAll(status -> status.chain().height() >= height, () -> false);
        add("block decided after a minute frozen", "s", Samples.secondsSince(start));
    }

    private static void signal(String name, List<ProcessHandle> processes)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-s", name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw CommandException.failed("benchmark aborted: a masternode has exited");
        }
    }

    /** Polls one node at a time, to add little load. */
    private List<NodeStatus> awaitAll(Predicate<NodeStatus> condition, BooleanSupplier hasFailed) {
        List<NodeStatus> met = new ArrayList<>();
        try (NodeClient client = new NodeClient(sandbox.context().clock())) {
            Poller.until(
                    TIMEOUT,
                    POLL_INTERVAL,
                    () -> {
                        while (met.size() < size
                                && client.health(ports.rpcUri(met.size()), "")
                                        instanceof Health.Answered answer
                                && condition.test(answer.status())) {
                            met.add(answer.status());
                        }
                        return met.size() == size || hasFailed.getAsBoolean();
                    });
        }
        if (met.size() < size) {
            throw CommandException.failed("benchmark aborted while waiting for gold-" + met.size());
        }
        return met;
    }

    private String manifest() {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: scale}
        spec:
          image: %s
          chain: {network: Testnet, blockInterval: %dm, genesisTime: "%s"}
          masternodes: [{name: gold, tier: Gold, replicas: %d}]
          rollout: {progressDeadline: %dm}
        """
                .formatted(
                        Benchmark.IMAGE,
                        BLOCK_INTERVAL.toMinutes(),
                        genesis,
                        size,
                        TIMEOUT.toMinutes());
    }

    /** Adds a sample and prints it immediately, because a round is long and a later part may fail. */
    private void add(String title, String unit, double value) {
        BenchMetric measure = measure(title, unit);
        samples.add(measure, value);
        sandbox.context()
                .terminal()
                .printErr("%s: %.2f %s".formatted(measure.title(), value, unit));
    }

    private BenchMetric measure(String title, String unit) {
        return new BenchMetric(size + " masternodes: " + title, unit, MetricTarget.none());
    }

    private List<ProcessHandle> nodes() {
        return sandbox.network().nodes().stream().flatMap(node -> node.running().stream()).toList();
    }

    private Instant now() {
        return sandbox.context().clock().instant();
    }
}
