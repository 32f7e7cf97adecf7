package io.timecoin.simulator.actor;

import io.timecoin.node.shutdown.ShutdownReason;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Simulates independent masternode owners who request shutdowns and restart their nodes. It reports a violation if a
 * granted shutdown leaves less than a quorum.
 */
public final class MasternodeOwners {
    /** A crash or partition this recent cannot be reflected in the shutdown answers yet. */
    private static final Duration DETECTION_DELAY = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final int longestStop;
    private final Map<VirtualNode, Instant> seenReady = new HashMap<>();
    private final Set<VirtualNode> shuttingDown = new HashSet<>();
    private Instant cutSince = Instant.MAX;
    private boolean quiet;

    /** Creates the owners; {@code longestStop} is the maximum downtime before a restart, in milliseconds. */
    public MasternodeOwners(Simulation simulation, VirtualNetwork network, int longestStop) {
        this.simulation = simulation;
        this.network = network;
        this.longestStop = longestStop;
        poll();
    }

    /** Requires that every shutdown is granted, since there are no faults. */
    public void expectNoFaults() {
        quiet = true;
    }

    public void requestShutdown(VirtualNode node) {
        if (node.isUp() && shuttingDown.add(node)) {
            node.requestShutdown(reason -> stopped(node, reason));
        }
    }

    /** Kills a node's process, even while it waits to shut down, and restarts it later. */
    public void kill(VirtualNode node) {
        if (node.isUp()) {
            node.crash();
            shuttingDown.remove(node);
            startLater(node);
        }
    }

    public void partition(Set<VirtualNode> island) {
        network.partition(island);
        cutSince = network.now();
    }

    public void heal() {
        network.heal();
        cutSince = Instant.MAX;
    }

    /** Whether all requested shutdowns have completed, and all nodes are up and on schedule. */
    public boolean areDone() {
        return shuttingDown.isEmpty() && network.down().isEmpty() && network.reached(network.due());
    }

    private void poll() {
        recordReady();
        network.after(POLL_INTERVAL, this::poll);
    }

    private void recordReady() {
        network.up().stream()
                .filter(node -> node.status().readiness().ready())
                .forEach(node -> seenReady.put(node, network.now()));
    }

    private void stopped(VirtualNode node, ShutdownReason reason) {
        shuttingDown.remove(node);
        seenReady.remove(node);
        startLater(node);
        simulation.require(!quiet || reason == ShutdownReason.SPARED, node + " stops for another reason: " + reason);
        if (reason == ShutdownReason.SPARED) {
            recordReady();
            long others = network.nodes().stream().filter(other -> isAvailable(node, other)).count();
            int quorum = network.members().quorum();
            simulation.require(others >= quorum, "%s stops, and %d of %d are there".formatted(node, others, quorum));
        }
    }

    private boolean isAvailable(VirtualNode node, VirtualNode other) {
        Instant aMomentAgo = network.now().minus(DETECTION_DELAY);
        boolean isCutOff = network.conditions().arePartitioned(node, other) && cutSince.isBefore(aMomentAgo);
        return other != node && !isCutOff && seenReady.getOrDefault(other, Instant.MIN).isAfter(aMomentAgo);
    }

    private void startLater(VirtualNode node) {
        network.after(
                Duration.ofMillis(simulation.random().nextInt(longestStop)),
                () -> {
                    if (!node.isUp()) {
                        network.start(node);
                    }
                });
    }
}
