package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.HostilePayer;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.actor.Victim;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Defines scenarios with honest voters, in which payers try to stop the payments of others, or the blocks. */
final class HostilePayerScenarios {
    /** More than the 64 MB of reported payments that release 1.3.0 takes from a voter. */
    private static final int UNRESOLVED_MEGABYTES = 66;

    /** The fewest payments that a real node lets its clients have in flight, and how long each holds its slot. */
    private static final int IN_FLIGHT = 64;

    private static final Duration SLOT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CLIENT_PAUSE = Duration.ofMillis(100);
    private static final int PAYMENTS_PER_PAUSE = 16;

    private record Sent(Transaction payment, Instant at) {}

    private HostilePayerScenarios() {}

    /** An ordinary payment is final within seconds after each move of a {@link HostilePayer}. */
    static void everyMove(Simulation simulation) {
        VirtualNetwork network = simulation.network(4, Duration.ofSeconds(20), HostilePayer.allocations());
        Spender spender = new Spender(network, simulation.random(), false);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        new HostilePayer(
                        simulation,
                        network,
                        simulation.random(),
                        spender,
                        new Victim(network, spender),
                        TransactionRules.MAX_BYTES)
                .attack();
        PaymentScenarios.settle(simulation, network, spender);
    }

    /**
     * Every store holds large unresolved locks from an earlier release. A voter leaves, and then a newcomer needs them
     * all.
     */
    static void unresolvedLocksOnDisk(Simulation simulation) {
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(HostilePayer.allocations());
        VirtualNetwork network =
                simulation.network(4, Duration.ofSeconds(30), AdmissionRule.FREE, RuleSet.THIRD, coins);
        Spender spender = new Spender(network, simulation.random(), false);
        Victim victim = new Victim(network, spender);
        HostilePayer payer =
                new HostilePayer(simulation, network, simulation.random(), spender, victim, TransactionRules.MAX_BYTES);
        long lockedAt = network.now().minus(Duration.ofHours(1)).getEpochSecond();
        for (int coin = 0; coin < UNRESOLVED_MEGABYTES; coin++) {
            List<Transaction> conflicts = payer.signConflicts();
            for (int i = 0; i < conflicts.size(); i++) {
                network.node(i).disk().write(List.of(new Write.Lock(conflicts.get(i), lockedAt)));
            }
        }
        network.startAll();
        network.run(Duration.ofSeconds(4));
        requireEmptyMempools(simulation, network);
        victim.pay("after the start");

        SimulatedRegistrar registrar = new SimulatedRegistrar(network, simulation.random(), spender);
        registrar.leave(network.node(3));
        awaitHandover(network, network.nodes().subList(0, 3), 1);
        victim.pay("after a voter has left");

        VirtualNode newcomer = network.add("newcomer");
        network.start(newcomer);
        registrar.join(newcomer);
        awaitHandover(network, List.of(newcomer), 2);
        victim.pay("after a voter has joined");
        PaymentScenarios.settle(simulation, network, spender);
        network.run(Duration.ofMinutes(11));
        requireEmptyMempools(simulation, network);
    }

    private static void awaitHandover(VirtualNetwork network, List<VirtualNode> voters, long set) {
        network.poll(
                Duration.ofMinutes(5),
                () -> voters.stream().allMatch(node -> node.core().finality().adoptedSet() == set),
                "the voters of set " + set + " have taken over the locks");
    }

    private static void requireEmptyMempools(Simulation simulation, VirtualNetwork network) {
        for (VirtualNode node : network.up()) {
            simulation.require(
                    node.core().finality().size().transactions() == 0, node + " has unresolved locks in its mempool");
        }
    }

    /**
     * Voters with a twentieth of a core each keep their slots while the clients of every node send all that it admits.
     */
    static void slowVotersUnderLoad(Simulation simulation) {
        VirtualNetwork network = simulation.network(4, Spender.allocations(9_000));
        Deque<Transaction> unsent = new ArrayDeque<>(new Spender(network, simulation.random(), false).signAll());

        OverloadScenarios.runAllAt(network, 1);
        network.startAll();
        network.run(Duration.ofSeconds(10));
        OverloadScenarios.runAllAt(network, 0.05);
        network.nodes().forEach(node -> keepLoaded(network, node, unsent, new ArrayDeque<>()));
        long first = network.height();
        network.run(network.blockInterval().multipliedBy(60));

        long blocks = network.height() - first;
        simulation.require(blocks >= 55, "only " + blocks + " of 60 blocks are decided");
        simulation.require(network.highest().disk().certified().size() > 60 * 4, "hardly any payment becomes final");
    }

    /** A payment holds a slot until it is final or times out, and is then sent again. */
    private static void keepLoaded(
            VirtualNetwork network, VirtualNode node, Deque<Transaction> unsent, Deque<Sent> inFlight) {
        inFlight.removeIf(sent -> node.disk().certified().contains(sent.payment().txid()));
        while (!inFlight.isEmpty() && inFlight.element().at().plus(SLOT_TIMEOUT).isBefore(network.now())) {
            unsent.addFirst(inFlight.remove().payment());
        }
        for (int i = 0; i < PAYMENTS_PER_PAUSE && inFlight.size() < IN_FLIGHT && !unsent.isEmpty(); i++) {
            inFlight.add(new Sent(unsent.remove(), network.now()));
            node.submit(inFlight.getLast().payment());
        }
        network.after(CLIENT_PAUSE, () -> keepLoaded(network, node, unsent, inFlight));
    }
}
