package io.timecoin.tools.simulation;

import io.timecoin.node.stopping.StopReason;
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
final class Owners {
    /** A crash or partition this recent cannot be reflected in the shutdown answers yet. */
    private static final Duration A_MOMENT = Duration.ofSeconds(5);

    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final int longestStop;
    private final Map<VirtualNode, Instant> seenReady = new HashMap<>();
    private final Set<VirtualNode> told = new HashSet<>();
    private Instant cutSince = Instant.MAX;
    private boolean quiet;

    /** Creates the owners; {@code longestStop} is the maximum downtime before a restart, in milliseconds. */
    Owners(Simulation simulation, VirtualNetwork network, int longestStop) {
        this.simulation = simulation;
        this.network = network;
        this.longestStop = longestStop;
        look();
    }

    /** Requires that every shutdown is granted, since there are no faults. */
    void expectNoFaults() {
        quiet = true;
    }

    void tellToStop(VirtualNode node) {
        if (node.isUp() && node.setup().asksToStop() && told.add(node)) {
            node.tellToStop(reason -> stopped(node, reason));
        }
    }

    /** Kills a node's process, even while it waits to shut down, and restarts it later. */
    void kill(VirtualNode node) {
        if (node.isUp()) {
            node.crash();
            told.remove(node);
            startLater(node);
        }
    }

    void cutOff(Set<VirtualNode> island) {
        network.separate(island);
        cutSince = network.now();
    }

    void heal() {
        network.heal();
        cutSince = Instant.MAX;
    }

    /** Whether all requested shutdowns have completed, and all nodes are up and on schedule. */
    boolean areDone() {
        return told.isEmpty() && network.down().isEmpty() && network.reached(network.due());
    }

    private void look() {
        noticeReady();
        network.after(LOOK_EVERY, this::look);
    }

    private void noticeReady() {
        network.up().stream()
                .filter(node -> node.status().readiness().ready())
                .forEach(node -> seenReady.put(node, network.now()));
    }

    private void stopped(VirtualNode node, StopReason reason) {
        told.remove(node);
        seenReady.remove(node);
        startLater(node);
        simulation.require(
                !quiet || reason == StopReason.SPARED,
                node + " stops for another reason: " + reason);
        if (reason == StopReason.SPARED) {
            noticeReady();
            long others = network.nodes().stream().filter(other -> isThere(node, other)).count();
            int quorum = network.members().quorum();
            simulation.require(
                    others >= quorum,
                    "%s stops, and %d of %d are there".formatted(node, others, quorum));
        }
    }

    private boolean isThere(VirtualNode node, VirtualNode other) {
        Instant aMomentAgo = network.now().minus(A_MOMENT);
        boolean isCutOff =
                network.conditions().areSeparated(node, other) && cutSince.isBefore(aMomentAgo);
        return other != node
                && !isCutOff
                && seenReady.getOrDefault(other, Instant.MIN).isAfter(aMomentAgo);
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
