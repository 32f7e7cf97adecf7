package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.FreshPayments;
import io.timecoin.simulator.actor.SeatUnderLoad;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Defines scenarios in which dead locks under rule set 4 hold neither a coin nor a seat for good. */
final class ClosingScenarios {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofSeconds(15);
    private static final Duration DAY = Duration.ofDays(1);

    /** Blocks of about twenty payments, and a mempool of six such blocks. */
    private static final Capacity SMALL = new Capacity(5_000, 5_000, 120, 30_000);

    private ClosingScenarios() {}

    /**
     * Two spends split the four voters of a closed chain, which have the real waiting times. Right after the block that
     * frees that coin, another is frozen and a voter goes down. Its owner has it back within a day.
     */
    static void frozenCoin(Simulation simulation) {
        VirtualNetwork network = simulation.network(4, INTERVAL, FreshPayments.allocations());
        Spender spender = new Spender(network, simulation.random(), false);
        FreshPayments payer = new FreshPayments(network, spender);
        network.startAll();
        network.run(SOON);

        requireFreed(simulation, network, spender, freeze(simulation, network, payer), INTERVAL.multipliedBy(3));

        Transaction second = freeze(simulation, network, payer);
        network.node(simulation.random().nextInt(4)).crash();
        requireFreed(simulation, network, spender, second, DAY);
    }

    /** Returns one of the two spends. */
    private static Transaction freeze(Simulation simulation, VirtualNetwork network, FreshPayments payer) {
        List<Transaction> conflicts = payer.freeze();
        network.run(SOON);
        simulation.require(
                conflicts.stream().noneMatch(payment -> network.node(0).disk().isFinal(payment.txid())),
                "the coin is not frozen, as planned");
        return conflicts.get(simulation.random().nextInt(conflicts.size()));
    }

    /**
     * The hosts sleep through all but the last three blocks of the time. The owner sends the payment after each of
     * those.
     */
    private static void requireFreed(
            Simulation simulation, VirtualNetwork network, Spender spender, Transaction payment, Duration limit) {
        Instant deadline = network.now().plus(limit);
        network.time().sleep(limit.minus(INTERVAL.multipliedBy(3)));
        while (!network.highest().disk().isFinal(payment.txid())) {
            network.runUntilBeforeSlot(Duration.ZERO);
            network.run(SOON);
            spender.submit(payment);
            network.run(SOON);
            simulation.require(network.now().isBefore(deadline), "the coin is still frozen after " + limit);
        }
    }

    /** A newcomer gets a seat while every block is full, and leaves more dead locks. */
    static void seatWithFullBlocks(Simulation simulation) {
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(SeatUnderLoad.allocations());
        VirtualNetwork network = simulation.network(4, Duration.ofSeconds(20), AdmissionRule.ENDORSED, coins);
        VirtualNode newcomer = network.add("newcomer");
        network.nodes().forEach(node -> node.config().configure(SMALL));
        network.nodes().subList(0, 4).forEach(network::start);
        Spender spender = new Spender(network, simulation.random(), false);

        new SeatUnderLoad(simulation, network, spender, new SimulatedRegistrar(network, simulation.random(), spender))
                .requireSeat(newcomer, SMALL);
        PaymentScenarios.settle(simulation, network, spender);
    }
}
