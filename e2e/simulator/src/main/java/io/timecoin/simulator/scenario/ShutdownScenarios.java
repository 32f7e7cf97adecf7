package io.timecoin.simulator.scenario;

import io.timecoin.simulator.actor.MasternodeOwners;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Defines scenarios in which independent owners restart masternodes without a halt (consensus.md, Stopping). */
public final class ShutdownScenarios {
    /** After this time a new process knows that it has no outstanding shutdown grant. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(11);

    /** Allows five sequential restarts, each with up to two seconds of downtime and then one block. */
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(40);

    private static final Duration WAVE_TIMEOUT = Duration.ofSeconds(25);

    private static final int FAULTS = 40;

    /** Maximum time between two faults, in milliseconds. */
    private static final int PAUSE_MILLIS = 2_000;

    private ShutdownScenarios() {}

    /** All owners request a shutdown at the same moment, and no slot is missed. */
    static void allAtOnce(Simulation simulation) {
        allAtOnce(simulation, simulation.network(simulation.random().nextInt(3, 12)));
    }

    public static void allAtOnce(Simulation simulation, VirtualNetwork network) {
        network.startAll();
        network.run(SETTLE_TIME);
        MasternodeOwners owners = new MasternodeOwners(simulation, network, 2_000);
        owners.expectNoFaults();
        network.nodes().forEach(owners::requestShutdown);
        network.await(RESTART_TIMEOUT, owners::areDone, "all have been stopped");
        for (VirtualNode node : network.nodes()) {
            simulation.require(node.status().chain().missedSlots() == 0, node + " missed a slot");
        }
    }

    /**
     * Sixteen masternodes restart five at a time, so that all others are needed. A wave's members are consecutive
     * leaders, which is the worst case: up to five rounds in a row have no leader.
     */
    static void widestWaves(Simulation simulation) {
        Random random = simulation.random();
        VirtualNetwork network = OutageScenarios.running(simulation, 16);
        network.conditions().latency(Duration.ofMillis(5), Duration.ofMillis(40));
        List<VirtualNode> byTurn =
                network.nodes().stream().sorted(Comparator.comparing(VirtualNode::publicKey)).toList();
        for (int first = 0; first < byTurn.size(); first += 5) {
            for (VirtualNode node : byTurn.subList(first, Math.min(first + 5, byTurn.size()))) {
                node.crash();
                network.after(Duration.ofMillis(random.nextInt(3_000, 12_000)), () -> network.start(node));
            }
            network.await(
                    WAVE_TIMEOUT, () -> network.down().isEmpty() && network.reached(network.due()), "the wave is back");
            network.run(Duration.ofMillis(random.nextInt(3_000, 5_000)));
            long missed = network.missedSlots();
            simulation.require(missed == 0, missed + " slots were missed");
        }
    }

    /** Messages are late or lost, and a requester may crash. */
    static void withFaults(Simulation simulation) {
        Random random = simulation.random();
        VirtualNetwork network = simulation.network(random.nextInt(4, 10));
        network.startAll();
        network.run(SETTLE_TIME);
        MasternodeOwners owners = new MasternodeOwners(simulation, network, 8_000);
        for (int i = 0; i < FAULTS; i++) {
            network.run(Duration.ofMillis(simulation.random().nextInt(1, PAUSE_MILLIS)));
            injectFault(simulation.random(), network, owners);
        }
        owners.heal();
        network.conditions().resetLatency();
        network.await(Duration.ofMinutes(3), owners::areDone, "all have been stopped and are back");
    }

    private static void injectFault(Random random, VirtualNetwork network, MasternodeOwners owners) {
        VirtualNode node = network.node(random.nextInt(network.nodes().size()));
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> owners.requestShutdown(node);
            case 4 -> network.nodes().forEach(owners::requestShutdown);
            case 5 -> owners.kill(node);
            case 6 -> {
                owners.requestShutdown(node);
                network.after(Duration.ofMillis(random.nextInt(20)), () -> owners.kill(node));
            }
            case 7 -> owners.partition(island(random, network));
            case 8, 9 -> owners.heal();
            case 10 -> network.links().breakRandomConnection(random);
            default ->
                    network.conditions()
                            .latency(
                                    Duration.ofMillis(random.nextInt(50)),
                                    Duration.ofMillis(random.nextInt(50, 1_500)));
        }
    }

    private static Set<VirtualNode> island(Random random, VirtualNetwork network) {
        Set<VirtualNode> island = new HashSet<>();
        network.nodes().stream().filter(_ -> random.nextInt(4) == 0).forEach(island::add);
        return island;
    }
}
