package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.SimulatedLink.End;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.peers.api.PeersSnapshot;
import io.timecoin.node.simulation.Timers;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates one node's peer table, with its sockets and timers. The node can crash and restart. */
final class SimulatedNode {
    final String name;
    final PeerAddress address;
    final Signer signer;

    private final PeerSimulation simulation;
    private final SortedMap<ConnectionId, End> ends = new TreeMap<>();
    private final Timers<PeerTimer> timers;
    private final SortedMap<NodeId, ConnectionId> announced = new TreeMap<>();
    private Optional<PeerTable> table = Optional.empty();
    private boolean waitsToBeDialled;
    private int life;
    private long nextConnection = 1;
    private int announcements;

    SimulatedNode(PeerSimulation simulation, String name, PeerAddress address) {
        this.simulation = simulation;
        this.name = name;
        this.address = address;
        this.signer = simulation.keys.signer(name);
        this.timers = new Timers<>(simulation.clock);
    }

    /**
     * Makes the node dial as release 1.5.0 did: it dials a peer with a lower ID only after the grace period. The node
     * does not know which peers are voters, so every retry waits for the backoff.
     */
    void keepTheOldSchedule() {
        waitsToBeDialled = true;
    }

    /** Starts a new process, unless the node is up. */
    void start() {
        if (isUp()) {
            return;
        }
        life++;
        LocalNode local =
                new LocalNode(
                        signer,
                        name,
                        "1.0.0",
                        "Testnet",
                        Hash.ZERO,
                        simulation.clock.now().toEpochMilli(),
                        List.of(),
                        Optional.of(address));
        List<NodeId> voters = waitsToBeDialled ? List.of() : simulation.ids();
        table = Optional.of(new PeerTable(simulation.settings(), local, simulation.keys, voters));
        if (waitsToBeDialled) {
            configureLowerIdsLate(local.id());
        } else {
            step(new PeerEvent.PeersConfigured(simulation.configuration()));
        }
    }

    private void configureLowerIdsLate(NodeId own) {
        List<ConfiguredPeer> all = simulation.configuration();
        step(
                new PeerEvent.PeersConfigured(
                        all.stream().filter(peer -> own.compareTo(peer.id().orElseThrow()) < 0).toList()));
        int started = life;
        simulation.clock.after(
                simulation.settings().directionGrace(),
                () -> {
                    if (isUp() && life == started) {
                        step(new PeerEvent.PeersConfigured(all));
                    }
                });
    }

    /** Kills the process; its operating system resets the connections. */
    void kill() {
        stop();
        for (End end : List.copyOf(ends.values())) {
            end.link.close(end, "reset by peer");
        }
    }

    /** Simulates the loss of the machine: the connections are not reset, and deliver nothing more. */
    void loseHost() {
        stop();
        for (End end : List.copyOf(ends.values())) {
            end.link.fallSilent();
            end.open = false;
        }
        ends.clear();
    }

    boolean isUp() {
        return table.isPresent();
    }

    int life() {
        return life;
    }

    PeersSnapshot snapshot() {
        return table.orElseThrow().snapshot();
    }

    /** Counts the PeerReady and PeerGone effects across all restarts. */
    int announcements() {
        return announcements;
    }

    Collection<SimulatedLink> links() {
        return ends.values().stream().map(end -> end.link).toList();
    }

    boolean isReady(End end) {
        return table.isPresent()
                && end.open
                && end.life == life
                && announced.containsValue(end.id)
                && table.get().ready().contains(end.id);
    }

    void opened(End end, Direction direction, PeerAddress remote) {
        if (table.isEmpty() || end.life != life) {
            end.link.close(end, "reset by peer");
            return;
        }
        end.id = new ConnectionId(nextConnection++);
        end.open = true;
        ends.put(end.id, end);
        step(new PeerEvent.ConnectionOpened(end.id, direction, remote, simulation.nonce()));
    }

    void received(End end, Message message) {
        step(new PeerEvent.MessageReceived(end.id, message));
    }

    void encrypted(End end, Bytes binding) {
        step(new PeerEvent.ConnectionEncrypted(end.id, binding));
    }

    void closed(End end, String reason) {
        if (end.open) {
            end.open = false;
            forget(end);
            step(new PeerEvent.ConnectionClosed(end.id, reason));
        }
    }

    void dialFailed(int dialledInLife, PeerAddress failed, String reason) {
        if (table.isPresent() && dialledInLife == life) {
            step(new PeerEvent.DialFailed(failed, reason));
        }
    }

    void forget(End end) {
        ends.remove(end.id, end);
    }

    private void stop() {
        table = Optional.empty();
        timers.clear();
        announced.clear();
    }

    private void step(PeerEvent event) {
        for (PeerEffect effect : table.orElseThrow().step(event, simulation.clock.now())) {
            simulation.record(this, effect);
            perform(effect);
        }
    }

    private void perform(PeerEffect effect) {
        switch (effect) {
            case PeerEffect.Dial(PeerAddress to) -> simulation.dial(this, life, to);
            case PeerEffect.Send(ConnectionId id, Message message) -> {
                End end = ends.get(id);
                if (end != null) {
                    end.link.send(end, message);
                }
            }
            case PeerEffect.Encrypt(ConnectionId id, Optional<Message> last) -> {
                End end = ends.get(id);
                if (end != null) {
                    last.ifPresent(message -> end.link.send(end, message));
                    end.link.encrypt(end);
                }
            }
            case PeerEffect.Close close -> {
                End end = ends.get(close.connection());
                if (end != null) {
                    end.link.close(end, "closed by peer");
                }
            }
            case PeerEffect.Arm(PeerTimer timer, Duration delay) ->
                    timers.arm(timer, delay, () -> step(new PeerEvent.TimerFired(timer)));
            case PeerEffect.PeerReady ready -> announce(ready);
            case PeerEffect.PeerGone gone -> withdraw(gone);
            case PeerEffect.Deliver _, PeerEffect.SaveAddresses _, PeerReport _ -> {}
        }
    }

    private void announce(PeerEffect.PeerReady ready) {
        announcements++;
        NodeId node = ready.peer().nodeId().orElseThrow();
        if (announced.put(node, ready.connection()) != null) {
            throw new AssertionError(name + " has two connections in use with " + node);
        }
    }

    private void withdraw(PeerEffect.PeerGone gone) {
        announcements++;
        NodeId node = gone.peer().nodeId().orElseThrow();
        if (!announced.remove(node, gone.connection())) {
            throw new AssertionError(name + " lost a connection that it never had in use");
        }
    }
}
