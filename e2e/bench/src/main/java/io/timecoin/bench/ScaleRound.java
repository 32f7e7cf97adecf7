package io.timecoin.bench;

import static io.timecoin.bench.metrics.MetricTarget.atLeast;
import static io.timecoin.bench.metrics.MetricTarget.atMost;
import static io.timecoin.bench.metrics.MetricTarget.none;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.bench.metrics.MetricTarget;
import io.timecoin.bench.metrics.NodeLogTimings;
import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.bench.metrics.ScaleSamples;
import io.timecoin.bench.metrics.UpgradeSteps;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.simulator.profile.WavePhase;
import io.timecoin.timenet.local.process.SupervisorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
    private static final Duration TIMEOUT = Duration.ofMinutes(90);

    private static final String TIMEOUT_OPTION = "--timeout=" + TIMEOUT.toMinutes() + "m";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The heartbeat interval, and how long the processes are frozen. */
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A rollout stops no voter when a block is due sooner than this. */
    private static final Duration HOLD_BEFORE_SLOT = Duration.ofSeconds(30);

    /** Time for the launcher and the preflight, on an idle machine. */
    private static final Duration PREFLIGHT_TIME = Duration.ofSeconds(5);

    /** Usually enough for a start and its gates. A slower start only makes the benchmark wait for a later slot. */
    private static final Duration START_TIME_PER_MASTERNODE = Duration.ofSeconds(4);

    /** A block counts as late if it is committed this long after its slot. */
    private static final Duration LATE = Duration.ofSeconds(30);

    /** Waves are to be this many times as fast as one by one, from {@link #MIN_SIZE_OF_TARGET} on. */
    private static final double MIN_SPEEDUP = 3;

    /** In a smaller network, the fixed time of the gates dominates that ratio. */
    private static final int MIN_SIZE_OF_TARGET = 25;

    private final BenchSandbox sandbox;
    private final int size;
    private final ScaleSamples samples;
    private final PortBlock ports;
    private final Set<Part> parts;
    private final Instant genesis;

    ScaleRound(BenchSandbox sandbox, ScaleSamples samples, PortBlock ports, Set<Part> parts) {
        this.sandbox = sandbox;
        this.size = samples.masternodes();
        this.samples = samples;
        this.ports = ports;
        this.parts = Set.copyOf(parts);
        this.genesis =
                now().plus(untilFirstSlot())
                        .minus(BLOCK_INTERVAL.multipliedBy(OVERDUE + 1))
                        .truncatedTo(ChronoUnit.SECONDS);
    }

    /** The freeze and the upgrade wait for a slot, so the first one opens soon after the parts before them. */
    private Duration untilFirstSlot() {
        Duration needed =
                START_TIME_PER_MASTERNODE
                        .multipliedBy(size)
                        .plus(MINUTE.multipliedBy(parts.contains(Part.IDLE) ? 4 : 2));
        return Collections.min(List.of(needed, BLOCK_INTERVAL.minus(MINUTE)));
    }

    /** Runs the parts, and then, if {@code oneByOne}, compares the upgrade with one of that strategy. */
    void run(boolean oneByOne) throws IOException, InterruptedException {
        Duration coldStart = start();
        if (parts.contains(Part.IDLE)) {
            idle();
        }
        if (parts.contains(Part.FREEZE)) {
            freeze();
        }
        if (parts.contains(Part.UPGRADE)) {
            awaitTimeToUpgrade(coldStart);
            Duration waves = upgrade("upgrade", Benchmark.NEXT_IMAGE, "Parallel");
            addRatio("upgrade / cold start", waves, coldStart, none());
            if (oneByOne) {
                awaitTimeToUpgrade(coldStart);
                Duration single = upgrade("one by one", BenchScale.THIRD_IMAGE, "OneByOne");
                addRatio("one by one / upgrade", single, waves, atLeast(MIN_SPEEDUP));
            }
        }
    }

    /** Only the upgrades have the default deadline: the start is their yardstick, however long it takes. */
    private Duration start() throws IOException {
        Path file = writeManifest(Benchmark.IMAGE, "progressDeadline: " + TIMEOUT.toMinutes() + "m");
        Instant start = now();
        Process command = sandbox.start("up", file.toString(), "--port-base=" + ports.base(), TIMEOUT_OPTION);
        List<NodeStatus> statuses;
        try {
            statuses =
                    awaitAll(
                            status -> status.chain().height() >= OVERDUE && status.peers().size() == size - 1,
                            () -> requireNoFailure(command));
        } finally {
            command.destroy();
        }
        Duration time = Duration.between(start, now());
        samples.add("full mesh and three blocks", time);
        long begun = statuses.stream().mapToLong(status -> status.handshakes().begun()).sum();
        samples.add("handshakes for each pair", BenchMetric.TIMES, none(), (double) begun / (size * (size - 1)));
        return time;
    }

    /**
     * Waits until the first wave can begin just before the hold for a slot, so that the slot opens during the waves.
     */
    private void awaitTimeToUpgrade(Duration coldStart) throws IOException, InterruptedException {
        // An upgrade during the last rollout would replace that one, and wait for a block that proves its voters.
        sandbox.seconds("up", TIMEOUT_OPTION);
        // The supervisor's polls before the first wave take longer in a large network, and on a
        // slow machine.
        Duration lead = HOLD_BEFORE_SLOT.plus(PREFLIGHT_TIME).plus(coldStart.dividedBy(5));
        Instant begin = slotTime(heightAt(now().plus(lead)) + 1).minus(lead);
        sandbox.progress("the upgrade begins at " + begin);
        Thread.sleep(Duration.between(now(), begin));
    }

    /**
     * Returns the time until the last wave has passed, without the first block and the final gate, which wait for
     * 10-minute blocks.
     */
    private Duration upgrade(String title, String image, String strategy) throws IOException {
        Path file = writeManifest(image, "strategy: " + strategy);
        Instant start = now();
        try (UpgradeWatch watch = new UpgradeWatch(sandbox.network(), ports, image, sandbox.context().clock())) {
            Process command = sandbox.start("up", file.toString(), TIMEOUT_OPTION);
            Runnable poll =
                    () -> {
                        watch.poll();
                        requireNoFailure(command);
                    };
            try {
                awaitAll(status -> image.endsWith(":" + status.version()) && status.readiness().ready(), poll);
                samples.add(title + " replaces all", Duration.between(start, now()));
                await(watch::hasPassed, poll, () -> "the last wave");
                samples.add(title + " until its last wave has passed", watch.profile().total());
                samples.add(title + " without the wait for the first block", watch.profile().withoutFirstBlock());
            } finally {
                command.destroy();
                samples.add(title, watch.profile(), Runtime.getRuntime().availableProcessors());
                samples.addCpuOfWaves(title, watch.ofWave());
                samples.add(title + ", CPU of the supervisor", watch.supervisorCpu());
            }
            addMultiple(title, watch);
            addBlocks(title, watch, heightAt(start) + 1);
            return watch.profile().withoutFirstBlock();
        }
    }

    /** A local node is behind no Service, so it does not drain. */
    private void addMultiple(String title, UpgradeWatch watch) {
        Duration stableFor =
                sandbox.network()
                        .desired()
                        .orElseThrow()
                        .getSpec()
                        .rollout()
                        .gates()
                        .handshakes()
                        .stableFor()
                        .duration();
        samples.add(
                title + " / drains and gate windows",
                BenchMetric.TIMES,
                none(),
                UpgradeSteps.multiple(watch.profile().withoutFirstBlock(), Duration.ZERO, watch.waves(), stableFor));
    }

    /** Adds the lateness of each block whose slot opened during the upgrade: the median over the masternodes. */
    private void addBlocks(String title, UpgradeWatch watch, long first) {
        long last = heightAt(now());
        awaitAll(status -> status.chain().height() >= last, () -> {});
        NodeLogTimings logs =
                NodeLogTimings.read(
                        sandbox.network().nodes().stream()
                                .flatMap(node -> Stream.of(node.rotatedLog(), node.log()))
                                .toList());
        int late = 0;
        for (long height = first; height <= last; height++) {
            Optional<WavePhase> phase = watch.phaseAt(slotTime(height));
            if (phase.isPresent()) {
                Duration lateness = Duration.ofMillis(Math.round(Samples.median(logs.commits(height))));
                samples.terminal().printErr("slot %d opened in the phase %s".formatted(height, phase.get().label()));
                samples.add(title + ", lateness of a block", lateness);
                late += lateness.compareTo(LATE) > 0 ? 1 : 0;
            }
        }
        samples.add("%s, blocks more than %d s late".formatted(title, LATE.toSeconds()), "", atMost(0), late);
    }

    private void addRatio(String title, Duration time, Duration base, MetricTarget target) {
        samples.add(
                title,
                BenchMetric.TIMES,
                size >= MIN_SIZE_OF_TARGET ? target : none(),
                Samples.seconds(time) / Samples.seconds(base));
    }

    private static void requireNoFailure(Process command) {
        if (!command.isAlive() && command.exitValue() != 0) {
            throw CommandException.failed("benchmark aborted: timenet up failed");
        }
    }

    private void idle() throws IOException, InterruptedException {
        // The JIT compiler and the first heartbeats are not idle work.
        Thread.sleep(MINUTE);
        List<ProcessHandle> all =
                Stream.concat(
                                sandbox.nodeProcesses().stream(),
                                new SupervisorProcess(sandbox.network()).running().stream())
                        .toList();
        double cpu = ProcessStats.cpuPercent(all, MINUTE).stream().reduce(0.0, Double::sum);
        samples.add("idle CPU with the supervisor, of one core", "%", none(), cpu);
        BenchMetric memory = samples.metric("idle memory", "MB", none());
        for (ProcessHandle node : sandbox.nodeProcesses()) {
            ProcessStats.residentMegabytes(node).ifPresent(megabytes -> samples.samples().add(memory, megabytes));
        }
    }

    /** Freezes all nodes just as the next slot opens, while the first votes are in flight. */
    private void freeze() throws IOException, InterruptedException {
        List<ProcessHandle> nodes = sandbox.nodeProcesses();
        long height = heightAt(now()) + 1;
        Thread.sleep(Duration.between(now(), slotTime(height)));
        signal("STOP", nodes);
        try {
            Thread.sleep(MINUTE);
        } finally {
            signal("CONT", nodes);
        }
        Instant start = now();
        awaitAll(status -> status.chain().height() >= height, () -> {});
        samples.add("block decided after a minute frozen", Duration.between(start, now()));
    }

    private static void signal(String name, List<ProcessHandle> processes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-s", name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw CommandException.failed("benchmark aborted: a masternode has exited");
        }
    }

    /** Polls one node at a time, to add little load. */
    private List<NodeStatus> awaitAll(Predicate<NodeStatus> condition, Runnable beforePoll) {
        List<NodeStatus> met = new ArrayList<>();
        try (NodeClient client = new NodeClient(sandbox.context().clock())) {
            await(
                    () -> {
                        while (met.size() < size
                                && client.health(ports.rpcUri(met.size()), "") instanceof Health.Answered answer
                                && condition.test(answer.status())) {
                            met.add(answer.status());
                        }
                        return met.size() == size;
                    },
                    beforePoll,
                    () -> "gold-" + met.size());
        }
        return met;
    }

    private static void await(BooleanSupplier condition, Runnable beforePoll, Supplier<String> awaited) {
        BooleanSupplier poll =
                () -> {
                    beforePoll.run();
                    return condition.getAsBoolean();
                };
        if (!Poller.until(TIMEOUT, POLL_INTERVAL, poll)) {
            throw CommandException.failed("benchmark aborted while waiting for " + awaited.get());
        }
    }

    /** Every block keeps its slot, because the benchmark measures how late one is that falls into the waves. */
    private Path writeManifest(String image, String rollout) throws IOException {
        String manifest =
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: scale}
                spec:
                  image: %s
                  chain: {network: Testnet, blockInterval: %dm, genesisTime: "%s"}
                  masternodes: [{name: gold, tier: Gold, replicas: %d}]
                  rollout: {%s, gates: {blocks: {early: false}}}
                """
                        .formatted(image, BLOCK_INTERVAL.toMinutes(), genesis, size, rollout);
        return Files.writeString(sandbox.folder().resolve("scale.yaml"), manifest);
    }

    /** Returns the height of the last slot that has opened by this time. */
    private long heightAt(Instant time) {
        return Duration.between(genesis, time).dividedBy(BLOCK_INTERVAL);
    }

    private Instant slotTime(long height) {
        return genesis.plus(BLOCK_INTERVAL.multipliedBy(height));
    }

    private Instant now() {
        return sandbox.context().clock().instant();
    }
}
