package io.timecoin.simulator.scenario;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.CrashPoint;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Defines scenarios with slow or full disks, network partitions and clock skew. */
public final class InfrastructureScenarios {
    private InfrastructureScenarios() {}

    static void slowDisk(Simulation simulation) {
        VirtualNetwork one = OutageScenarios.running(simulation, 4);
        one.node(0).slowDisk(Duration.ofMillis(700));
        one.run(Duration.ofSeconds(60));
        for (VirtualNode node : one.nodes().subList(1, 4)) {
            simulation.require(node.height() >= one.due() - 1, "one slow disk holds up " + node);
        }
        VirtualNetwork all = OutageScenarios.running(simulation, 4);
        all.nodes().forEach(node -> node.slowDisk(Duration.ofMillis(60)));
        all.run(Duration.ofSeconds(60));
        simulation.require(all.reached(all.due() - 1), "disks of 60 ms make blocks late");
    }

    /** One node crashes at its first write after every restart, and the others are unaffected. */
    static void fullDisk(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, 4);
        VirtualNode full = network.node(simulation.random().nextInt(4));
        for (int i = 0; i < 20; i++) {
            full.crashAt(0, CrashPoint.BEFORE_WRITE);
            network.run(Duration.ofMillis(simulation.random().nextInt(500, 3_000)));
            network.startAll();
        }
        for (VirtualNode node : network.nodes()) {
            simulation.require(node == full || node.height() >= network.due() - 1, full + " holds up " + node);
        }
        full.cancelCrash();
        network.startAll();
        network.awaitSchedule(Duration.ofSeconds(8), full + " has space again and is back");
    }

    static void minorityPartition(Simulation simulation) {
        for (Duration length : List.of(Duration.ofSeconds(20), Duration.ofSeconds(150))) {
            VirtualNetwork network = OutageScenarios.running(simulation, 4);
            VirtualNode lonely = network.node(simulation.random().nextInt(4));
            network.partition(Set.of(lonely));
            long alone = lonely.height();
            network.run(length);
            simulation.require(lonely.height() <= alone + 1, lonely + " decides alone");
            simulation.require(network.height() >= network.due() - 1, "three of four are held up");
            network.heal();
            network.awaitSchedule(Duration.ofSeconds(8), lonely + " is back after " + length);
        }
    }

    static void evenPartition(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, 4);
        for (int i = 0; i < 3; i++) {
            network.partition(Set.of(network.node(0), network.node(1 + i)));
            long before = network.height();
            network.run(Duration.ofSeconds(simulation.random().nextInt(10, 60)));
            simulation.require(network.height() <= before + 1, "a half decides alone");
            network.heal();
            network.awaitSchedule(Duration.ofSeconds(20), "all are on schedule");
        }
    }

    static void disconnectedPair(Simulation simulation) {
        disconnectedPair(simulation, simulation.network(4));
    }

    /** Two of four nodes cannot reach each other. While a third restarts, the fourth relays their messages. */
    public static void disconnectedPair(Simulation simulation, VirtualNetwork network) {
        network.conditions().disconnectPairwise(Set.of(network.node(0), network.node(1)));
        network.startAll();
        network.run(Duration.ofSeconds(5));
        for (VirtualNode third : network.nodes().subList(2, 4)) {
            third.crash();
            network.run(Duration.ofSeconds(simulation.random().nextInt(8, 30)));
            simulation.require(
                    network.height() >= network.due() - 1,
                    "blocks stop without " + third + ", for two others do not hear each other");
            simulation.require(
                    network.up().stream().allMatch(node -> node.status().readiness().ready()),
                    "a node that reaches the others through a relay is not ready");
            network.start(third);
            network.awaitSchedule(Duration.ofSeconds(8), third + " is back");
        }
    }

    /** Two running masternodes change address and lose their connections; each must learn the other's address. */
    static void addressesChange(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, simulation.random().nextInt(4, 8));
        for (VirtualNode node : network.nodes().subList(0, 2)) {
            node.moveTo(new PeerAddress(node + ".example", node.address().port()));
            network.links().disconnect(node);
        }
        network.await(
                Duration.ofMinutes(3),
                () -> network.links().connection(network.node(0), network.node(1)).isPresent(),
                "the two are connected again");
    }

    static void clockSkew(Simulation simulation) {
        for (Duration skew : List.of(Duration.ofHours(1), Duration.ofHours(-1))) {
            VirtualNetwork network = simulation.network(4);
            network.node(simulation.random().nextInt(4)).skewClock(skew);
            network.startAll();
            network.run(Duration.ofSeconds(60));
            simulation.require(network.reached(network.due() - 1), "a clock wrong by " + skew + " delays");
            simulation.require(
                    network.height() <= network.due() + 1, "a clock wrong by " + skew + " makes blocks early");
            VirtualNode right =
                    network.nodes().stream()
                            .filter(node -> node.clock().equals(network.now()))
                            .findFirst()
                            .orElseThrow();
            right.crash();
            network.run(Duration.ofSeconds(30));
            simulation.require(network.height() >= network.due() - 2, "a wrong clock and a crash stop all");
            network.start(right);
            network.awaitSchedule(Duration.ofSeconds(4), right + " is back");
        }
    }

    /** Half of the nodes start with a clock an hour slow, which would idle them for an hour; it is then corrected. */
    static void clockCorrected(Simulation simulation) {
        VirtualNetwork network = simulation.network(4);
        List<VirtualNode> slow = network.nodes().subList(0, 2);
        slow.forEach(node -> node.skewClock(Duration.ofHours(-1)));
        network.startAll();
        network.run(Duration.ofSeconds(simulation.random().nextInt(5, 60)));
        slow.forEach(node -> node.skewClock(Duration.ZERO));
        network.awaitSchedule(Duration.ofSeconds(20), "all are on schedule after the clocks were corrected");
    }
}
