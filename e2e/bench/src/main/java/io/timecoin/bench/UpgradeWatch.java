package io.timecoin.bench;

import io.timecoin.bench.metrics.ProcessStats;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.simulator.profile.WavePhase;
import io.timecoin.simulator.profile.WaveProfile;
import io.timecoin.simulator.profile.WaveTracker;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Profiles the rollout of an image on a local network, from its creation until the last wave has passed. */
final class UpgradeWatch implements AutoCloseable {
    private final NetworkFolder network;
    private final List<NodeFolder> nodes;
    private final PortBlock ports;
    private final String image;
    private final Clock clock;
    private final NodeClient client;
    private final WaveTracker tracker = new WaveTracker();
    private final WaveProfile profile = new WaveProfile();
    private final WaveProfile ofWave = new WaveProfile();
    private final NavigableMap<Instant, WavePhase> phases = new TreeMap<>();
    private final Map<ProcessHandle, Duration> cpuTimes = new HashMap<>();
    private Duration supervisorCpu = Duration.ZERO;
    private boolean hasPassed;
    private int waves;

    UpgradeWatch(NetworkFolder network, PortBlock ports, String image, Clock clock) {
        this.network = network;
        this.nodes = network.nodes();
        this.ports = ports;
        this.image = image;
        this.clock = clock;
        this.client = new NodeClient(clock);
        Stream.concat(nodeProcesses(), supervisor())
                .forEach(process -> cpuTimes.put(process, ProcessStats.cpuTime(process)));
        phases.put(clock.instant(), WavePhase.OBSERVER);
    }

    /**
     * Adds the time since the last poll to the profile.
     *
     * @throws CommandException if the rollout has failed
     */
    void poll() {
        if (hasPassed) {
            return;
        }
        Optional<RolloutStatus> rollout =
                Optional.ofNullable(network.status().rollout()).filter(latest -> latest.image().equals(image));
        if (rollout.map(RolloutStatus::failure).isPresent()) {
            throw CommandException.failed(
                    "benchmark aborted: wave %d failed: %s".formatted(rollout.get().wave(), rollout.get().failure()));
        }
        hasPassed = rollout.filter(latest -> latest.step() != RolloutStep.UPGRADING).isPresent();
        waves = Math.max(waves, rollout.map(RolloutStatus::wave).orElse(0));

        Instant now = clock.instant();
        Duration ofSupervisor = cpuSinceLastPoll(supervisor());
        supervisorCpu = supervisorCpu.plus(ofSupervisor);
        WavePhase phase = phases.lastEntry().getValue();
        Duration ofNodes = Duration.ZERO;
        for (NodeFolder node : nodes) {
            Duration used = cpuSinceLastPoll(node.running().stream());
            ofNodes = ofNodes.plus(used);
            rollout.flatMap(latest -> chargedPhase(node, latest, phase))
                    .ifPresent(own -> ofWave.add(own, Duration.ZERO, used));
        }
        profile.add(phase, Duration.between(phases.lastKey(), now), ofNodes.plus(ofSupervisor));
        phases.put(
                now,
                rollout.map(latest -> tracker.phase(latest, name -> phaseOf(name, latest))).orElse(WavePhase.OBSERVER));
    }

    boolean hasPassed() {
        return hasPassed;
    }

    /** Returns how many waves have started. */
    int waves() {
        return waves;
    }

    WaveProfile profile() {
        return profile;
    }

    /** Has only the CPU time of the masternodes that restart, without the load of the others. */
    WaveProfile ofWave() {
        return ofWave;
    }

    Duration supervisorCpu() {
        return supervisorCpu;
    }

    /** Returns the phase at this time; empty before the first poll and after the last. */
    Optional<WavePhase> phaseAt(Instant time) {
        return Optional.ofNullable(phases.floorEntry(time))
                .filter(_ -> time.isBefore(phases.lastKey()))
                .map(Map.Entry::getValue);
    }

    /** Stops are granted one at a time, so the first masternodes start while their wave is still stopping. */
    private static Optional<WavePhase> chargedPhase(NodeFolder node, RolloutStatus rollout, WavePhase ofWave) {
        Optional<ProcessRecord> process = node.process().filter(_ -> rollout.upgrading().contains(node.name()));
        if (process.filter(known -> known.revision().equals(rollout.revision())).isPresent()) {
            return Optional.of(Collections.max(List.of(ofWave, WavePhase.STARTING)));
        }
        return process.flatMap(ProcessRecord::stopRequested).map(_ -> WavePhase.STOPPING);
    }

    private WavePhase phaseOf(String name, RolloutStatus rollout) {
        NodeFolder node = network.node(name);
        ProcessRecord process = node.process().orElseThrow();
        if (process.revision().equals(rollout.revision())) {
            return client.health(ports.rpcUri(node.slot()), "") instanceof Health.Answered answer
                    ? WavePhase.ofRestarted(answer.status(), nodes.size())
                    : WavePhase.STARTING;
        }
        if (node.running().isEmpty()) {
            return WavePhase.STARTING;
        }
        return process.stopRequested().isPresent() ? WavePhase.STOPPING : WavePhase.OBSERVER;
    }

    /** What a process uses between the last poll and its exit is not counted. */
    private Duration cpuSinceLastPoll(Stream<ProcessHandle> processes) {
        Duration sum = Duration.ZERO;
        for (ProcessHandle process : processes.toList()) {
            Duration total = ProcessStats.cpuTime(process);
            Duration used = total.minus(cpuTimes.getOrDefault(process, Duration.ZERO));
            if (used.isPositive()) {
                cpuTimes.put(process, total);
                sum = sum.plus(used);
            }
        }
        return sum;
    }

    private Stream<ProcessHandle> nodeProcesses() {
        return nodes.stream().flatMap(node -> node.running().stream());
    }

    private Stream<ProcessHandle> supervisor() {
        return new SupervisorProcess(network).running().stream();
    }

    @Override
    public void close() {
        client.close();
    }
}
