package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.status.Seats;
import io.timecoin.simulator.actor.FreshPayments;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.Timescale;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Defines scenarios in which every leader always has another motion to propose, and a frozen coin is still freed. */
final class CompetingMotionScenarios {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** As with 10-minute blocks, an hour has six. */
    private static final Timescale TIMES = new Timescale(INTERVAL, INTERVAL.multipliedBy(6), INTERVAL.multipliedBy(6));

    /** The wait for the claims to age, and a leader or two that have not tried all their other motions yet. */
    private static final int FREED_WITHIN_BLOCKS = 8;

    private static final int ABSENT_STANDBYS = 3 * FREED_WITHIN_BLOCKS;
    private static final int STANDBYS_OF_AN_OWNER = 5;

    private CompetingMotionScenarios() {}

    /** A stranger has registered standbys that never run, and each takes a block to deregister. */
    static void amidAbsences(Simulation simulation) {
        VirtualNetwork network = running(simulation);
        Spender spender = new Spender(network, simulation.random(), false);
        SimulatedRegistrar registrar = new SimulatedRegistrar(network, simulation.random(), spender);
        List<VirtualNode> absent = register(network, registrar, ABSENT_STANDBYS);
        network.await(TIMES.hour(), () -> absent.stream().allMatch(registrar::isRegistered), "all are registered");
        network.await(
                TIMES.week().multipliedBy(2),
                () -> !absent.stream().allMatch(registrar::isRegistered),
                "the first standby is deregistered");

        requireFreed(simulation, network, spender);

        network.await(
                INTERVAL.multipliedBy(2L * ABSENT_STANDBYS),
                () -> absent.stream().noneMatch(registrar::isRegistered),
                "all are deregistered");
    }

    /** Two owners have two voters each, and endorse only their own standbys, so no seat gets a quorum. */
    static void amidRejectedSeats(Simulation simulation) {
        VirtualNetwork network = running(simulation);
        List<VirtualNode> voters = List.copyOf(network.nodes());
        Spender spender = new Spender(network, simulation.random(), false);
        SimulatedRegistrar registrar = new SimulatedRegistrar(network, simulation.random(), spender);
        List<VirtualNode> standbys = register(network, registrar, 2 * STANDBYS_OF_AN_OWNER);
        standbys.forEach(network::start);
        network.poll(
                TIMES.hour(),
                () -> voters.stream().allMatch(voter -> countAtHead(voter) == standbys.size()),
                "the standbys are at the head");
        for (int index = 0; index < standbys.size(); index++) {
            VirtualNode standby = standbys.get(index);
            voters.subList(index % 2 * 2, index % 2 * 2 + 2).forEach(voter -> voter.endorse(standby));
        }
        // Each leader tries each of its motions.
        network.run(INTERVAL.multipliedBy(2L * voters.size() * STANDBYS_OF_AN_OWNER));

        requireFreed(simulation, network, spender);
    }

    private static long countAtHead(VirtualNode voter) {
        return voter.status().seats().standbys().stream().filter(Seats.Standby::atHead).count();
    }

    private static VirtualNetwork running(Simulation simulation) {
        List<Genesis.Allocation> coins =
                Stream.concat(SimulatedRegistrar.allocations().stream(), FreshPayments.allocations().stream()).toList();
        VirtualNetwork network = simulation.network(4, INTERVAL, AdmissionRule.ENDORSED, coins);
        network.nodes().forEach(node -> node.config().configure(TIMES.settings()));
        ClosingScenarios.settleSoon(network);
        network.startAll();
        network.run(INTERVAL);
        return network;
    }

    private static List<VirtualNode> register(VirtualNetwork network, SimulatedRegistrar registrar, int count) {
        List<VirtualNode> standbys = IntStream.range(0, count).mapToObj(i -> network.add("standby " + i)).toList();
        standbys.forEach(registrar::register);
        return standbys;
    }

    /** Freezes a coin, and sends one of its spends again after each block. */
    private static void requireFreed(Simulation simulation, VirtualNetwork network, Spender spender) {
        Transaction payment = new FreshPayments(network, spender).freeze().getFirst();
        network.run(Duration.ofSeconds(1));
        simulation.require(!spender.isFinal(payment), "the coin is not frozen, as planned");
        for (int blocks = 0; !spender.isFinal(payment); blocks++) {
            simulation.require(blocks < FREED_WITHIN_BLOCKS, "the coin is still frozen after " + blocks + " blocks");
            network.awaitHeight(TIMES.hour(), network.height() + 1, "a block");
            spender.submit(payment);
            network.run(Duration.ofSeconds(1));
        }
    }
}
