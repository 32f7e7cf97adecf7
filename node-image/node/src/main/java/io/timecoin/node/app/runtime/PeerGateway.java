package io.timecoin.node.app.runtime;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.PeersFile;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.loop.Inbox;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.net.PeerNetwork;
import io.timecoin.node.net.PeerNetworkListener;
import io.timecoin.node.net.ReadAccounts;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the peer sockets to the event loop: queues their events in its inbox, and performs the core's socket
 * actions.
 */
final class PeerGateway implements PeerNetworkListener {
    private static final Logger LOG = LoggerFactory.getLogger("peers");

    private final PeerNetwork network;
    private final Inbox inbox;

    /** Releases the requests for blocks whose answers are in the present tick. Confined to the event loop. */
    private final List<Runnable> answered = new ArrayList<>();

    PeerGateway(NetworkSettings settings, Encryption encryption) {
        network = new PeerNetwork(settings, new MessageCodec(), this);
        inbox = new Inbox(new SystemClock());
        if (encryption != Encryption.OFF) {
            network.prepareEncryption();
        }
    }

    PeerNetwork network() {
        return network;
    }

    Inbox inbox() {
        return inbox;
    }

    /** Queues the initial peer list, and then each change of its file. */
    void configurePeers(List<ConfiguredPeer> initial, Optional<PeersFile> file, FileWatcher watcher) {
        add(new PeerEvent.PeersConfigured(initial));
        if (file.isPresent()) {
            watcher.watch("peers", LOG, file.get().peers()::readIfChanged, this::peersChanged);
            watcher.watch("advertised", LOG, file.get().advertised()::readIfChanged, this::advertisedChanged);
        }
    }

    private void peersChanged(List<ConfiguredPeer> peers) {
        LOG.atInfo().addKeyValue("peers", peers.size()).log("the list of peers has changed");
        add(new PeerEvent.PeersConfigured(peers));
    }

    private void advertisedChanged(List<ConfiguredPeer> nodes) {
        LOG.atInfo().addKeyValue("addresses", nodes.size()).log("the advertised addresses have changed");
        add(new PeerEvent.Advertised(nodes));
    }

    /** Performs the socket effects among the actions in order, without blocking. */
    void perform(List<NodeAction> acts) {
        List<NodeAction.NetworkAction> own = new ArrayList<>();
        for (NodeAction act : acts) {
            if (act instanceof NodeAction.NetworkAction onSockets) {
                own.add(onSockets);
            }
        }
        List<Runnable> releases = List.copyOf(answered);
        answered.clear();
        if (!own.isEmpty() || !releases.isEmpty()) {
            network.batch(() -> {
                own.forEach(this::perform);
                // Behind the sends, so that an answer is queued and charged before the next request is read.
                releases.forEach(network::batch);
            });
        }
    }

    private void perform(NodeAction.NetworkAction act) {
        switch (act) {
            case NodeAction.Send(var to, var message) -> network.sendAll(to, message);
            case NodeAction.Dial(var address) -> network.dial(address);
            case NodeAction.Encrypt(var connection, var last) -> network.encrypt(connection, last);
            case NodeAction.HandshakeDone(var connection, int lineBytes, var encoding, var key) ->
                    network.handshakeDone(connection, lineBytes, encoding, key);
            case NodeAction.ChargeWasted(var connection, long bytes) -> network.chargeWasted(connection, bytes);
            case NodeAction.Close(var connection, _, _) -> network.close(connection);
        }
    }

    @Override
    public void connectionOpened(ConnectionId connection, Direction direction, PeerAddress remote, Bytes nonce) {
        add(new PeerEvent.ConnectionOpened(connection, direction, remote, nonce));
    }

    @Override
    public void connectionEncrypted(ConnectionId connection, Bytes binding) {
        add(new PeerEvent.ConnectionEncrypted(connection, binding));
    }

    @Override
    public void messageReceived(ConnectionId connection, Message message, Runnable handled) {
        inbox.add(
                new NodeEvent.Peers(new PeerEvent.MessageReceived(connection, message)),
                ReadAccounts.isLargeRequest(message) ? () -> answered.add(handled) : handled);
    }

    @Override
    public void lineRefused(ConnectionId connection, LineFault fault, String detail) {
        add(new PeerEvent.LineRefused(connection, fault, detail));
    }

    @Override
    public void connectionClosed(ConnectionId connection, String reason) {
        add(new PeerEvent.ConnectionClosed(connection, reason));
    }

    @Override
    public void dialFailed(PeerAddress address, String reason) {
        add(new PeerEvent.DialFailed(address, reason));
    }

    @Override
    public void dialUnanswered(PeerAddress address, String reason) {
        add(new PeerEvent.DialUnanswered(address, reason));
    }

    @Override
    public void pathLost(ConnectionId connection) {
        add(new PeerEvent.PathLost(connection));
    }

    private void add(PeerEvent event) {
        inbox.add(new NodeEvent.Peers(event));
    }
}
