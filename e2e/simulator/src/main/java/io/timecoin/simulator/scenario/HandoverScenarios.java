package io.timecoin.simulator.scenario;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.wire.FinalityMessage.LockReports;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Defines scenarios in which one voter could complete a lock handover without a payment that the old set made final.
 */
final class HandoverScenarios {
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    private HandoverScenarios() {}

    /**
     * A faulty voter reports a payment early, so that it waits for its parent on one voter's disk. That voter approves
     * the parent, and sees no certificate before the set changes. The others have made both final by then.
     */
    static void reportedBeforeItsParent(Simulation simulation) {
        VirtualNetwork network = fiveVoters(simulation);
        VirtualNode waiting = network.node(0);
        VirtualNode liar = network.node(1);
        Treasury payer = new Treasury(network);
        liar.submit(payer.pay(1, 2));
        Transaction parent = payer.pay(1, 1);
        Transaction child = payer.pay(2, 1);

        LockReport.sign(network.chainId(), 0, List.of(child.txid()), false, liar.signer())
                .forEach(part -> network.send(liar, waiting, FinalityWire.toWire(part)));
        network.send(liar, waiting, new TransactionBroadcast(child));
        network.run(Duration.ofSeconds(1));
        network.restart(waiting);
        network.await(
                Duration.ofSeconds(1),
                () -> waiting.disk().load().finality().nextReported(parent.txid(), Hash.ZERO).isPresent(),
                "the reported payment waits for its parent");

        runUntilJustBeforeOneLeaves(simulation, network);
        network.conditions()
                .drop((_, to, message) ->
                        to == waiting && message instanceof TransactionApprovals approvals && approvals.set() == 0);
        for (VirtualNode node : network.nodes()) {
            node.submit(parent);
            node.submit(child);
        }
        network.await(STEP_TIMEOUT, () -> waiting.disk().load().finality().adopted() == 1, "the takeover is complete");
        simulation.require(
                liar.disk().certified().contains(child.txid()) && !liar.disk().transactions().contains(parent.txid()),
                "the payments are not final and outside blocks, as planned");
        network.conditions().stopDropping();
        network.await(STEP_TIMEOUT, () -> PaymentScenarios.isSettled(simulation, network), "both are in a block");
    }

    /**
     * A voter has locked a spend that conflicts with a final payment, and misses the lock reports. It is then restored
     * from the backup of a voter that has completed the handover.
     */
    static void restoredDuringHandover(Simulation simulation) {
        VirtualNetwork network = fiveVoters(simulation);
        VirtualNode misled = network.node(0);
        VirtualNode source = network.node(1);
        Transaction payment = new Treasury(network).pay(1, 1);
        Transaction conflicting = new Treasury(network).pay(1, 2);
        runUntilJustBeforeOneLeaves(simulation, network);
        network.conditions().drop((_, to, message) -> to == misled && message instanceof LockReports);
        for (VirtualNode node : network.nodes()) {
            node.submit(node == misled ? conflicting : payment);
        }
        network.await(
                STEP_TIMEOUT,
                () -> source.disk().load().finality().adopted() == 1,
                "the source has completed the takeover");
        simulation.require(isLockedFor(misled, conflicting), "the conflicting spend is not locked, as planned");

        misled.crash();
        simulation.restore(misled, source.disk());
        network.conditions().stopDropping();
        network.start(misled);

        network.await(STEP_TIMEOUT, () -> misled.status().payments().approves(), "it approves again");
        simulation.require(!isLockedFor(misled, conflicting), "it may approve the conflicting spend in the new set");
        simulation.require(
                !misled.disk().transactions().contains(payment.txid()),
                "the payment is in a block earlier than planned");
        network.await(STEP_TIMEOUT, () -> PaymentScenarios.isSettled(simulation, network), "the payment is in a block");
    }

    private static boolean isLockedFor(VirtualNode node, Transaction payment) {
        return node.disk()
                .load()
                .finality()
                .lock(payment.spends().getFirst())
                .filter(lock -> lock.txid().equals(payment.txid()))
                .isPresent();
    }

    /** Starts an open network with a {@link Treasury}, whose blocks are far enough apart for a restart. */
    private static VirtualNetwork fiveVoters(Simulation simulation) {
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(Treasury.allocations());
        VirtualNetwork network =
                simulation.network(5, Duration.ofSeconds(10), AdmissionRule.FREE, RuleSet.THIRD, coins);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        return network;
    }

    /** A payment that is sent now becomes final in the old set, but too late for the block that ends that set. */
    private static void runUntilJustBeforeOneLeaves(Simulation simulation, VirtualNetwork network) {
        Spender spender = new Spender(network, simulation.random(), false);
        new SimulatedRegistrar(network, simulation.random(), spender).leave(network.node(4));
        network.await(
                STEP_TIMEOUT,
                () -> network.highest().disk().membership().asksToLeave(network.node(4).publicKey()),
                "a block holds the request to leave");
        Instant late = network.nextSlot().minusMillis(400);
        network.run(Duration.between(network.now(), late));
    }
}
