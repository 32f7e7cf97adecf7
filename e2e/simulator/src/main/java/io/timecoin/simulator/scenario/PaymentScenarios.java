package io.timecoin.simulator.scenario;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.InclusionChecker;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Defines scenarios with payments on a healthy network and under faults. */
final class PaymentScenarios {
    private static final Duration LOAD_TIME = Duration.ofSeconds(12);

    /** Time for two blocks to include the certified payments, even after a failed round or two. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);

    private PaymentScenarios() {}

    /** Without faults, every payment becomes final and reaches a block at every node. */
    static void everyPayment(Simulation simulation) {
        VirtualNetwork network = simulation.network(4, Spender.allocations());
        Spender spender = new Spender(network, simulation.random(), false);
        InclusionChecker.watch(network);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        spender.start();
        network.run(LOAD_TIME);
        spender.stop();
        Set<Hash> all = spender.txids();
        network.await(
                SETTLE_TIMEOUT,
                () ->
                        network.nodes().stream()
                                .allMatch(node -> node.disk().transactions().containsAll(all)),
                "every payment is in a block at every node");
    }

    /** Under random faults and double spends, no coin gets two certificates, and certified payments reach a block. */
    static void doubleSpends(Simulation simulation) {
        VirtualNetwork network =
                simulation.network(simulation.random().nextInt(3, 6), Spender.allocations());
        Spender spender = new Spender(network, simulation.random(), true);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        spender.start();
        RandomFaultScenarios.run(simulation, network);
        spender.stop();
        settle(simulation, network, spender);
    }

    /** Two of six voters miss the payments before a change of the set, and lock their rivals. The new set needs one of the two. */
    static void rivalsLockedBeforeHandover(Simulation simulation) {
        VirtualNetwork network =
                simulation.network(6, AdmissionRule.FREE, SimulatedRegistrar.allocations());
        Spender spender = new Spender(network, simulation.random(), false);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        Set<VirtualNode> misled = Set.of(network.node(0), network.node(1));
        network.conditions().drop((from, to, _) -> misled.contains(from) != misled.contains(to));
        new SimulatedRegistrar(network, simulation.random(), spender).leave(network.node(5));
        Instant deadline = network.now().plus(SETTLE_TIMEOUT);
        while (network.members().size() == 6) {
            simulation.require(network.now().isBefore(deadline), "the voter does not leave");
            spender.split(misled);
            network.run(Duration.ofMillis(500));
        }
        network.conditions().stopDropping();
        settle(simulation, network, spender);
    }

    /**
     * A faulty voter reports a payment early, so that it waits for its parent on one voter's disk. That voter approves the parent,
     * and sees no certificate before the set changes. The others have made both final by then.
     */
    static void reportedBeforeItsParent(Simulation simulation) {
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(Treasury.allocations());
        VirtualNetwork network =
                simulation.network(5, Duration.ofSeconds(10), AdmissionRule.FREE, coins);
        VirtualNode waiting = network.node(0);
        VirtualNode liar = network.node(1);
        Spender spender = new Spender(network, simulation.random(), false);
        Treasury payer = new Treasury(network);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        liar.deliver(new NodeEvent.Submitted(0, payer.pay(1, 2)));
        Transaction parent = payer.pay(1, 1);
        Transaction child = payer.pay(2, 1);

        LockReport.sign(network.genesis().hash(), 0, List.of(child.txid()), false, liar.signer())
                .forEach(part -> send(network, liar, waiting, FinalityWire.toWire(part)));
        send(network, liar, waiting, new TransactionBroadcast(child));
        network.run(Duration.ofSeconds(1));
        waiting.crash();
        network.start(waiting);
        network.await(
                Duration.ofSeconds(1),
                () ->
                        waiting.disk()
                                .load()
                                .finality()
                                .nextReported(parent.txid(), Hash.ZERO)
                                .isPresent(),
                "the reported payment waits for its parent");
        new SimulatedRegistrar(network, simulation.random(), spender).leave(network.node(4));

        // So late that the block which changes the set holds neither payment.
        Instant late = network.genesis().slotTime(2).minusMillis(400);
        network.run(Duration.between(network.now(), late));
        network.conditions()
                .drop((_, to, message) ->
                        to == waiting
                                && message instanceof TransactionApprovals approvals
                                && approvals.set() == 0);
        for (VirtualNode node : network.nodes()) {
            node.deliver(new NodeEvent.Submitted(0, parent));
            node.deliver(new NodeEvent.Submitted(0, child));
        }
        network.await(
                SETTLE_TIMEOUT,
                () -> waiting.disk().load().finality().adopted() == 1,
                "the takeover is complete");
        simulation.require(
                liar.disk().certified().contains(child.txid())
                        && !liar.disk().transactions().contains(parent.txid()),
                "the payments are not final and outside blocks, as planned");
        network.conditions().stopDropping();
        network.await(SETTLE_TIMEOUT, () -> isSettled(network), "both are in a block");
    }

    /** A voter that has approved one spend completes the quorum of its rival for a shop's full node, and for nobody else. */
    static void finalAtOneNode(Simulation simulation) {
        VirtualNetwork network = simulation.network(4, Spender.allocations());
        VirtualNode shop = network.add(network.keys().signer("shop"));
        VirtualNode liar = network.node(3);
        Spender spender = new Spender(network, simulation.random(), false);
        network.startAll();
        network.run(Duration.ofSeconds(4));
        Hash paid = spender.split(Set.of(network.node(2), liar)).getFirst();
        approveUnchecked(network, liar, shop, List.of(paid));
        network.await(
                SETTLE_TIMEOUT,
                () -> shop.disk().certified().contains(paid),
                "the payment is final at the shop");
        settle(simulation, network, spender);
    }

    /** Has a voter send one connected node its approval of these payments, whatever it has locked. */
    static void approveUnchecked(
            VirtualNetwork network, VirtualNode liar, VirtualNode to, List<Hash> txids) {
        long set = liar.disk().membership().number();
        Message approval =
                FinalityWire.toWire(
                        ApprovalBatch.sign(network.genesis().hash(), set, txids, liar.signer()));
        send(network, liar, to, approval);
    }

    private static void send(
            VirtualNetwork network, VirtualNode from, VirtualNode to, Message message) {
        network.links()
                .connection(from, to)
                .ifPresent(connection -> network.links().send(from, connection, message));
    }

    /** Requires that no final payment is lost and no coin is certified twice. */
    static void settle(Simulation simulation, VirtualNetwork network, Spender spender) {
        network.poll(
                SETTLE_TIMEOUT.multipliedBy(
                        network.blockInterval().dividedBy(VirtualNetwork.BLOCK_INTERVAL)),
                () -> isSettled(network),
                "all that is certified is in a block at every node");
        checkCertificates(simulation, network, spender);
    }

    private static boolean isSettled(VirtualNetwork network) {
        Set<Hash> certified = new TreeSet<>();
        network.nodes().forEach(other -> certified.addAll(other.disk().certified()));
        return network.nodes().stream()
                .allMatch(node -> node.disk().transactions().containsAll(certified));
    }

    private static void checkCertificates(
            Simulation simulation, VirtualNetwork network, Spender spender) {
        Map<OutPoint, Hash> spentBy = new TreeMap<>();
        for (VirtualNode node : network.nodes()) {
            for (Hash txid : node.disk().certified()) {
                Transaction transaction = spender.transaction(txid);
                for (OutPoint spend : transaction.spends()) {
                    Hash first = spentBy.putIfAbsent(spend, txid);
                    simulation.require(
                            first == null || first.equals(txid),
                            spend + " is certified for " + first + " and for " + txid);
                }
            }
        }
        simulation.require(!spentBy.isEmpty(), "no payment became final");
    }
}
