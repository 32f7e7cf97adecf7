package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.peers.api.PeersSnapshot;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.MessageCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A peer table on real sockets, with one thread that owns it. */
final class TableNode implements PeerNetworkListener, AutoCloseable {
    /** Far longer than any step takes on a busy machine. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(2);

    private final ScheduledExecutorService owner = Executors.newSingleThreadScheduledExecutor();
    private final Map<PeerTimer, Future<?>> timers = new HashMap<>();
    private final PeerNetwork network =
            new PeerNetwork(
                    NetworkSettings.defaults(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                    new MessageCodec(),
                    this);
    private final LocalNode local;
    private final PeerTable table;
    private final PeerAddress address;

    TableNode(PeerSettings settings, LocalNode local, SignatureVerifier verifier, List<NodeId> members)
            throws IOException {
        this.local = local;
        this.table = new PeerTable(settings, local, verifier, members);
        this.address = new PeerAddress("127.0.0.1", network.listen().getPort());
    }

    ConfiguredPeer asPeer() {
        return new ConfiguredPeer(Optional.of(local.id()), address, local.name());
    }

    void configure(List<ConfiguredPeer> peers) {
        step(new PeerEvent.PeersConfigured(peers));
    }

    /**
     * Makes all nodes peers of each other. None dials before all know it: one that was reached earlier would discover
     * and dial the rest.
     */
    static void configureMesh(List<TableNode> nodes) {
        List<ConfiguredPeer> peers = nodes.stream().map(TableNode::asPeer).toList();
        CompletableFuture<Void> allQueued = new CompletableFuture<>();
        for (TableNode node : nodes) {
            node.onOwner(allQueued::join);
            node.configure(peers);
        }
        allQueued.complete(null);
    }

    PeersSnapshot snapshot() throws ExecutionException, InterruptedException {
        return owner.submit(table::snapshot).get();
    }

    @Override
    public void connectionOpened(ConnectionId connection, Direction direction, PeerAddress remote, Bytes nonce) {
        step(new PeerEvent.ConnectionOpened(connection, direction, remote, nonce));
    }

    @Override
    public void connectionEncrypted(ConnectionId connection, Bytes binding) {
        step(new PeerEvent.ConnectionEncrypted(connection, binding));
    }

    @Override
    public void messageReceived(ConnectionId connection, Message message, Runnable handled) {
        step(new PeerEvent.MessageReceived(connection, message));
        onOwner(handled);
    }

    @Override
    public void lineRefused(ConnectionId connection, LineFault fault, String detail) {
        step(new PeerEvent.LineRefused(connection, fault, detail));
    }

    @Override
    public void connectionClosed(ConnectionId connection, String reason) {
        step(new PeerEvent.ConnectionClosed(connection, reason));
    }

    @Override
    public void dialFailed(PeerAddress failed, String reason) {
        step(new PeerEvent.DialFailed(failed, reason));
    }

    @Override
    public void dialUnanswered(PeerAddress failed, String reason) {
        step(new PeerEvent.DialUnanswered(failed, reason));
    }

    @Override
    public void pathLost(ConnectionId connection) {
        step(new PeerEvent.PathLost(connection));
    }

    /**
     * Returns the first snapshot of the table that satisfies the condition. A later one may not: if both nodes of a
     * pair have dialled, the second connection can still replace the first.
     */
    PeersSnapshot await(Predicate<PeersSnapshot> condition) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        PeersSnapshot snapshot = snapshot();
        while (!condition.test(snapshot)) {
            assertThat(System.nanoTime()).as("still waiting").isLessThan(end);
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            snapshot = snapshot();
        }
        return snapshot;
    }

    @Override
    public void close() {
        owner.shutdownNow();
        network.shutdown();
    }

    private void step(PeerEvent event) {
        onOwner(() -> table.step(event, Instant.now()).forEach(this::perform));
    }

    private void onOwner(Runnable task) {
        try {
            owner.execute(task);
        } catch (RejectedExecutionException closed) {
            // The sockets briefly outlive the table.
        }
    }

    private void perform(PeerEffect effect) {
        switch (effect) {
            case PeerEffect.SaveAddresses _ -> {}
            case PeerEffect.Dial dial -> network.dial(dial.address());
            case PeerEffect.Send send -> network.send(send.connection(), send.message());
            case PeerEffect.Encrypt encrypt -> network.encrypt(encrypt.connection(), encrypt.lastInTheClear());
            case PeerEffect.Close close -> network.close(close.connection());
            case PeerEffect.Arm arm -> arm(arm);
            case PeerEffect.PeerReady ready ->
                    network.handshakeDone(ready.connection(), WireLimits.LINE_BYTES, Encoding.JSON, Optional.empty());
            case PeerEffect.PeerGone _, PeerEffect.Deliver _, PeerReport _ -> {}
        }
    }

    private void arm(PeerEffect.Arm arm) {
        Future<?> before =
                timers.put(
                        arm.timer(),
                        owner.schedule(
                                () -> step(new PeerEvent.TimerFired(arm.timer())),
                                arm.delay().toNanos(),
                                TimeUnit.NANOSECONDS));
        if (before != null) {
            before.cancel(false);
        }
    }
}
