package io.timecoin.simulator.actor;

import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualDisk;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Simulates owners who back up, repair and rewind their stores at any moment. The first node keeps every block, because the manual
 * allows a repair only while another node has the chain.
 */
public final class StoreOwners {
    private enum Repair {
        RESYNC,
        RESTORE,
        SNAPSHOT_IMPORT
    }

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final VirtualNode archive;
    private final List<VirtualDisk> backups = new ArrayList<>();

    /** The backups that a whole network can continue from: of the archive, and newer than the last recovery. */
    private final List<VirtualDisk> rewindable = new ArrayList<>();

    public StoreOwners(Simulation simulation, VirtualNetwork network, Random random) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
        this.archive = network.node(0);
    }

    /** Takes a backup, which a running node allows. */
    public void backUp(VirtualNode node) {
        backups.add(node.disk().snapshot());
        if (node == archive && hasEveryFinalPayment(node.disk())) {
            rewindable.add(backups.getLast());
        }
    }

    /** A node that has locked the rival of a final payment stores only its certificate, and a rewind to that backup can lose it (backups.md). */
    private static boolean hasEveryFinalPayment(VirtualDisk disk) {
        FinalityStore store = disk.load().finality();
        return disk.certified().stream()
                .allMatch(txid ->
                        disk.transactions().contains(txid) || store.transaction(txid).isPresent());
    }

    /** Stops the node and replaces its blocks, unless the archive lacks some of them. Returns whether it did. */
    public boolean repair(VirtualNode node) {
        if (node == archive || node.height() > archive.height()) {
            return false;
        }
        backUp(any(network.nodes()));
        VirtualDisk source = any(backups);
        node.crash();
        switch (any(List.of(Repair.values()))) {
            case RESYNC -> simulation.resetBlocks(node);
            case RESTORE -> simulation.restore(node, source);
            case SNAPSHOT_IMPORT -> simulation.importSnapshot(node, source);
        }
        return true;
    }

    /** Stops all nodes, and restores one backup on each with {@code --rewind}. Some get a new volume first. */
    public void rewind() {
        if (rewindable.isEmpty()) {
            backUp(archive);
            return;
        }
        VirtualDisk backup = any(rewindable);
        network.crashAll();
        network.nodes().stream().filter(_ -> random.nextInt(3) == 0).forEach(simulation::loseDisk);
        simulation.rewind(network.nodes(), backup);
        backups.clear();
        rewindable.clear();
        network.startAll();
    }

    /** A backup from before a recovery still serves a repair, but a rewind to it would need the lost voters. */
    public void recovered() {
        rewindable.clear();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
