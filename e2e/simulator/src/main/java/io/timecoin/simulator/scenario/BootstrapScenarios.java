package io.timecoin.simulator.scenario;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.sync.Checkpoint;
import io.timecoin.node.sync.SyncSettings;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.ChainGenerator;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Defines scenarios in which a node starts from a trusted checkpoint or from a pruned copy of the chain. */
final class BootstrapScenarios {
    private static final int HEIGHTS = 300;
    private static final int PRUNED_BELOW = 250;

    private BootstrapScenarios() {}

    /** A node syncs through its trusted block, and refuses to follow a chain that lacks that block. */
    static void trustedHeight(Simulation simulation) {
        VirtualNetwork network = withHistory(simulation, HEIGHTS);
        VirtualNode late = network.node(3);
        late.config().configure(trusting(network.node(0), 200, 200));
        network.start(late);
        network.awaitSchedule(Duration.ofSeconds(10), "a node that trusts the network's block is on schedule");

        VirtualNetwork foreign = withHistory(simulation, HEIGHTS);
        VirtualNode wary = foreign.node(3);
        wary.config().configure(trusting(foreign.node(0), 200, 199));
        wary.exemptFromLiveness();
        foreign.start(wary);
        foreign.run(Duration.ofSeconds(60));
        simulation.require(wary.height() == 199, wary + " follows a chain that it does not trust");
        simulation.require(!wary.status().synced(), wary + " is ready");
        simulation.require(!wary.hasVoted(), wary + " signs");
    }

    private static SyncSettings trusting(VirtualNode node, long height, long heightOfHash) {
        Hash hash = node.disk().load().blocks().block(heightOfHash).orElseThrow().block().hash();
        return SyncSettings.DEFAULT.withTrusted(Optional.of(new Checkpoint(height, hash)));
    }

    /** A node follows the chain at once and backfills meanwhile, although one peer is pruned and another lies. */
    static void backfill(Simulation simulation) {
        VirtualNetwork network = withHistory(simulation, HEIGHTS);
        simulation.corrupt(network, network.node(0));
        prune(network, network.node(1));
        VirtualNode late = network.node(3);
        late.disk().restore(network.node(1).disk());
        network.start(late);
        network.awaitSchedule(Duration.ofSeconds(10), "a node with a copy is on schedule");
        network.await(Duration.ofMinutes(2), () -> late.disk().lowest() == 1, late + " has all blocks");
        network.await(
                Duration.ofSeconds(10),
                () -> network.reached(network.due()) && late.status().sync().backfillLeft() == 0,
                "all are on schedule");
    }

    /** All nodes have pruned, so a node that cannot backfill continues without the old blocks. */
    static void backfillWithAllPruned(Simulation simulation) {
        VirtualNetwork network = withHistory(simulation, HEIGHTS);
        network.up().forEach(node -> prune(network, node));
        VirtualNode late = network.node(3);
        late.disk().restore(network.node(0).disk());
        network.start(late);
        network.run(Duration.ofSeconds(60));
        simulation.require(network.reached(network.due() - 1), "missing old blocks delay the chain");
        simulation.require(late.status().synced(), late + " is not ready");
        simulation.require(late.disk().lowest() == PRUNED_BELOW, "a node still had the old blocks");
    }

    /** A node that keeps few blocks backfills no more than that. */
    static void limitedBackfill(Simulation simulation) {
        VirtualNetwork network = withHistory(simulation, HEIGHTS);
        VirtualNode late = network.node(3);
        late.disk().restore(network.node(0).disk());
        prune(network, late);
        late.config().configure(SyncSettings.DEFAULT.withKeptBlocks(100));
        network.start(late);
        network.run(Duration.ofSeconds(30));
        simulation.require(
                late.disk().lowest() > HEIGHTS - 100 && late.disk().lowest() < PRUNED_BELOW,
                late + " has the blocks from " + late.disk().lowest() + " on");
    }

    private static void prune(VirtualNetwork network, VirtualNode node) {
        boolean up = node.isUp();
        node.crash();
        node.disk().pruneBelow(PRUNED_BELOW);
        if (up) {
            network.start(node);
        }
    }

    /** Starts three of four nodes with this many pregenerated blocks. */
    static VirtualNetwork withHistory(Simulation simulation, int heights) {
        VirtualNetwork network = simulation.network(4);
        network.run(VirtualNetwork.BLOCK_INTERVAL.multipliedBy(heights));
        List<VirtualNode> present = network.nodes().subList(0, 3);
        ChainGenerator.write(network, present, network.due());
        present.forEach(network::start);
        network.run(Duration.ofSeconds(5));
        return network;
    }
}
