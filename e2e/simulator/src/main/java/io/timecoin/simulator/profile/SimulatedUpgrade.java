package io.timecoin.simulator.profile;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.simulator.actor.VirtualImage;
import io.timecoin.simulator.actor.VirtualOperator;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Upgrades the simulated masternodes of one owner, with a core for each, round trips of 150 ms, 10-minute blocks and
 * the default settings, except that every block keeps its slot. All times are virtual, so they do not depend on the
 * machine.
 */
public final class SimulatedUpgrade {
    private static final VirtualImage CURRENT = VirtualImage.healthy("1.1.0");
    private static final VirtualImage NEXT = VirtualImage.healthy("1.1.1");

    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration LATENCY = Duration.ofMillis(75);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The network starts this long before its second slot, whose block completes the first rollout. */
    private static final Duration START_TIME = Duration.ofMinutes(2);

    /** The operator's polls are most of the simulation's cost, so they are rare before the measurement. */
    private static final Duration START_POLL_INTERVAL = Duration.ofSeconds(20);

    /** A backstop for runs in which the rollout's own deadlines never fire. */
    private static final Duration TIMEOUT = Duration.ofHours(4);

    private final Restarts restarts = new Restarts();
    private final Simulation simulation;
    private final VirtualNetwork network;
    private final VirtualOperator operator;
    private final Map<String, VirtualNode> nodes = new HashMap<>();

    private SimulatedUpgrade(int masternodes, long seed) {
        simulation = new Simulation(seed, List.of(restarts));
        network = simulation.network(masternodes, BLOCK_INTERVAL, List.of());
        operator = new VirtualOperator(network);
        network.nodes().forEach(node -> nodes.put(node.asPeer().name(), node));
    }

    /** Takes the number of masternodes and a seed, and prints a line for each phase: its name, time and CPU time. */
    public static void main(String[] arguments) {
        WaveProfile profile = measure(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]));
        for (WavePhase phase : WavePhase.values()) {
            System.out.println(phase + " " + profile.time(phase) + " " + profile.cpu(phase));
        }
    }

    /**
     * Measures an upgrade until its last wave has passed.
     *
     * @throws io.timecoin.simulator.network.Violation if the rollout fails, or an invariant does not hold
     */
    static WaveProfile measure(int masternodes, long seed) {
        SimulatedUpgrade run = new SimulatedUpgrade(masternodes, seed);
        run.start();
        return run.upgrade();
    }

    private void start() {
        for (VirtualNode node : network.nodes()) {
            node.config().configure(PeerSettings.defaults());
            node.cpu().runAt(1);
        }
        network.conditions().latency(LATENCY, LATENCY);
        network.run(BLOCK_INTERVAL.minus(START_TIME));
        operator.configure(
                rollout -> rollout.withObject("/gates").put("interval", START_POLL_INTERVAL.toSeconds() + "s"));
        operator.apply(CURRENT);
        network.poll(TIMEOUT, () -> step().equals(Optional.of(RolloutStep.COMPLETE)), "the first rollout completes");
        operator.configure(rollout -> rollout.putObject("gates").putObject("blocks").put("early", false))
                .apply(CURRENT);
        network.run(START_POLL_INTERVAL);
    }

    private WaveProfile upgrade() {
        WaveTracker tracker = new WaveTracker();
        WaveProfile profile = new WaveProfile();
        operator.apply(NEXT);
        while (step().orElse(RolloutStep.UPGRADING) == RolloutStep.UPGRADING
                && profile.total().compareTo(TIMEOUT) < 0) {
            WavePhase phase =
                    operator.rollout().map(rollout -> tracker.phase(rollout, this::phaseOf)).orElse(WavePhase.OBSERVER);
            Duration before = network.cpuTime();
            network.run(POLL_INTERVAL);
            profile.add(phase, POLL_INTERVAL, network.cpuTime().minus(before));
        }
        simulation.require(
                step().equals(Optional.of(RolloutStep.FINAL_GATE)), "the waves do not pass: " + operator.rollout());
        return profile;
    }

    private Optional<RolloutStep> step() {
        return operator.rollout().map(RolloutStatus::step);
    }

    private WavePhase phaseOf(String name) {
        VirtualNode node = Optional.ofNullable(nodes.get(name)).orElseThrow();
        WavePhase phase = restarts.phases.getOrDefault(node, WavePhase.OBSERVER);
        return phase == WavePhase.STARTING && node.isUp() ? WavePhase.ofRestarted(node.status(), nodes.size()) : phase;
    }

    /** Records which nodes were told to stop, and which have stopped. */
    private static final class Restarts implements NetworkObserver {
        private final Map<VirtualNode, WavePhase> phases = new HashMap<>();

        @Override
        public void beforeEvent(VirtualNode node, NodeEvent event) {
            if (event instanceof NodeEvent.ShutdownRequested) {
                phases.put(node, WavePhase.STOPPING);
            }
        }

        @Override
        public void ended(VirtualNode node) {
            phases.put(node, WavePhase.STARTING);
        }

        @Override
        public void performed(VirtualNode node, NodeEffect effect) {}
    }
}
