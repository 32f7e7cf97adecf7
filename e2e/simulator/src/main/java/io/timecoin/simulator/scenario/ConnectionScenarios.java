package io.timecoin.simulator.scenario;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Defines scenarios in which distant masternodes with production settings lose each other, or only seem to. */
final class ConnectionScenarios {
    private static final Duration BLOCK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    private ConnectionScenarios() {}

    /**
     * A slot opens and a payment is submitted while no quorum is connected. Both complete soon after the path returns.
     */
    static void allPacketsLost(Simulation simulation) {
        Random random = simulation.random();
        for (int seconds : List.of(10, random.nextInt(11, 40), random.nextInt(40, 200), 600)) {
            int size = random.nextInt(4, 11);
            VirtualNetwork network = connected(simulation, size);
            Duration outage = Duration.ofSeconds(seconds);
            Duration beforeSlot = Duration.ofMillis(random.nextLong(1, Math.min(seconds, 500) * 1_000L));
            network.run(Duration.between(network.now(), network.genesis().schedule().slot(2)).minus(beforeSlot));

            network.cutOff(network.nodes().subList(0, random.nextInt(size / 3 + 1, size + 1)));
            Transaction payment = new Treasury(network).pay(1, 2);
            VirtualNode shop = network.node(random.nextInt(size));
            network.after(Duration.ofMillis(random.nextLong(outage.toMillis())), () -> shop.submit(payment));
            network.run(outage);
            simulation.require(network.height() == 1, "a block is decided without a quorum");
            network.heal();

            network.await(
                    RECOVERY,
                    () -> network.reached(2) && shop.disk().isFinal(payment.txid()),
                    "a block and a payment among %d voters after an outage of %s".formatted(size, outage));
        }
    }

    /** Nobody drops a voter that gets next to no CPU for a minute, and few dial one that stays frozen. */
    static void frozenVoter(Simulation simulation) {
        int size = simulation.random().nextInt(4, 11);
        VirtualNetwork network = connected(simulation, size);
        VirtualNode frozen = network.node(0);
        List<VirtualNode> others = network.nodes().subList(1, size);
        long before = handshakes(others);

        frozen.cpu().runAt(1e-6);
        network.run(Duration.ofMinutes(1));
        simulation.require(
                others.stream().allMatch(node -> node.status().connectionsLost() == 0), "a slow voter is dropped");

        network.run(Duration.ofMinutes(5));
        long tried = handshakes(others) - before;
        simulation.require(tried <= 6L * others.size(), tried + " handshakes with a frozen voter");

        frozen.cpu().runAt(1);
        network.poll(Duration.ofSeconds(30), () -> isMesh(network), frozen + " is connected again");
    }

    /** A full node that nobody dials restarts after its only seed has gone, and finds the voters that it knew. */
    static void seedGone(Simulation simulation) {
        VirtualNetwork network = OutageScenarios.running(simulation, 4);
        List<ConfiguredPeer> seed = List.of(network.node(0).asPeer());
        VirtualNode follower = network.add("follower");
        follower.start(seed);
        network.poll(RECOVERY, () -> follower.status().peers().size() == 4, "it meets all voters");

        network.node(0).crash();
        follower.crash();
        follower.moveTo(new PeerAddress("elsewhere", follower.address().port()));
        follower.start(seed);

        network.poll(RECOVERY, () -> follower.status().peers().size() == 3, "it finds the others");
    }

    /** Returns a network at a round trip of 150 ms, some time after its first block. */
    private static VirtualNetwork connected(Simulation simulation, int size) {
        VirtualNetwork network = simulation.network(size, BLOCK_INTERVAL, Treasury.allocations());
        network.conditions().latency(Duration.ofMillis(70), Duration.ofMillis(80));
        network.nodes().forEach(node -> node.config().configure(PeerSettings.defaults()));
        if (simulation.random().nextBoolean()) {
            network.startAll();
        } else {
            // Independent owners, who configure one seed and learn the other addresses.
            network.nodes().forEach(node -> node.start(List.of(network.node(0).asPeer())));
        }
        network.run(Duration.ofSeconds(90));
        simulation.require(network.reached(1) && isMesh(network), "the voters have not met");
        return network;
    }

    private static boolean isMesh(VirtualNetwork network) {
        return network.nodes().stream().allMatch(node -> node.status().peers().size() == network.nodes().size() - 1);
    }

    private static long handshakes(List<VirtualNode> nodes) {
        return nodes.stream().mapToLong(node -> node.status().handshakes().begun()).sum();
    }
}
