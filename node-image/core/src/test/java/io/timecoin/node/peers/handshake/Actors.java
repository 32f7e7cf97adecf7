package io.timecoin.node.peers.handshake;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.RunningTable;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.NodeHello;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Provides test nodes, ordered by id, and their handshake messages. */
public final class Actors {
    public static final Hash GENESIS = Sha256.hash(Bytes.utf8("genesis"));
    public static final long START = 1_000;

    public final StubSignatures keys = new StubSignatures();

    /** The node with the lowest id dials all others, and the one with the highest dials none. */
    public final LocalNode lowest;

    public final LocalNode middle;
    public final LocalNode highest;

    public Actors() {
        List<LocalNode> nodes = new ArrayList<>();
        for (String name : List.of("gold-0", "silver-0", "bronze-0")) {
            nodes.add(node(name, START));
        }
        nodes.sort(Comparator.comparing(LocalNode::id));
        this.lowest = nodes.get(0);
        this.middle = nodes.get(1);
        this.highest = nodes.get(2);
    }

    public LocalNode node(String name, long startMillis) {
        return node(name, startMillis, address(name));
    }

    public LocalNode node(String name, long startMillis, PeerAddress announced) {
        return new LocalNode(
                keys.signer(name), name, "1.0.0", "Testnet", GENESIS, startMillis, List.of(), Optional.of(announced));
    }

    public static LocalNode startedAt(LocalNode node, long startMillis) {
        return new LocalNode(
                node.signer(),
                node.name(),
                node.version(),
                node.network(),
                node.genesis(),
                startMillis,
                node.capabilities(),
                node.listenAddress());
    }

    static PeerAddress address(String name) {
        return new PeerAddress(name + ".time", 24100);
    }

    public static PeerAddress address(LocalNode node) {
        return address(node.name());
    }

    public static ConfiguredPeer configured(LocalNode node) {
        return new ConfiguredPeer(Optional.of(node.id()), address(node), node.name());
    }

    public List<NodeId> ids() {
        return List.of(lowest.id(), middle.id(), highest.id());
    }

    public RunningTable table(LocalNode local) {
        return table(local, PeerSettings.defaults(), ids());
    }

    public RunningTable table(LocalNode local, PeerSettings settings, Collection<NodeId> members) {
        return new RunningTable(settings, local, keys, members);
    }

    public HandshakeRules rulesOf(LocalNode node) {
        return new HandshakeRules(node, node::listenAddress, Encryption.OFF, keys);
    }

    /** The peer dials the table and completes its part of the handshake. */
    public ConnectionId dialIn(RunningTable table, LocalNode peer) {
        return dialIn(table, peer, peer.name() + ":50000");
    }

    public ConnectionId dialIn(RunningTable table, LocalNode peer, String from) {
        ConnectionId id = table.accept(from);
        Bytes nonce = peerNonce(id);
        table.receive(id, rulesOf(peer).opening(nonce));
        table.sent(id, Ack.class).stream()
                .findFirst()
                .flatMap(Ack::node)
                .ifPresent(answer -> table.receive(id, rulesOf(peer).proof(nonce, answer, new LinkState.Plain())));
        return id;
    }

    /** The peer accepts the table's dial and answers its handshake. */
    public ConnectionId answerDial(RunningTable table, LocalNode peer) {
        return answerDial(table, address(peer), peer);
    }

    public ConnectionId answerDial(RunningTable table, PeerAddress dialled, LocalNode peer) {
        return answer(table, table.connected(dialled), peer);
    }

    /** Answers the handshake that the table has begun on a connection. */
    public ConnectionId answer(RunningTable table, ConnectionId id, LocalNode peer) {
        NodeHello hello = table.sent(id, Handshake.class).getFirst().node().orElseThrow();
        table.receive(id, rulesOf(peer).answer(peerNonce(id), hello, new LinkState.Plain()));
        return id;
    }

    /** A reference node dials the table. */
    public static ConnectionId dialInAsReference(RunningTable table, String from) {
        ConnectionId id = table.accept(from);
        table.receive(id, referenceHandshake("mainnet"));
        return id;
    }

    static Handshake referenceHandshake(String network) {
        return new Handshake(Handshake.MAGIC, Handshake.PROTOCOL_VERSION, network, Optional.empty());
    }

    public static Ack plainAck() {
        return new Ack("Handshake", Optional.empty(), Optional.empty());
    }

    public static Bytes peerNonce(ConnectionId id) {
        return Sha256.hash(Bytes.utf8("the peer's nonce " + id)).bytes();
    }
}
