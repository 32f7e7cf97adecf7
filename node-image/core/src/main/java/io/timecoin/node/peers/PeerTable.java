package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.KnownPeer;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.peers.api.PeersSnapshot;
import io.timecoin.node.peers.api.PeersSnapshot.PeerStatus;
import io.timecoin.node.peers.handshake.HandshakeResult.Refused;
import io.timecoin.node.peers.handshake.HandshakeRules;
import io.timecoin.node.status.FlappingPeer;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * State machine that manages all peer connections: identities, dialling, handshakes, duplicate connections, pings and
 * reconnection (protocol.md, Reference nodes).
 */
public final class PeerTable {

    private final PeerContext context;
    private final Sessions sessions;
    private final ReadyPeers readyPeers;
    private final HandshakeDriver handshakes;
    private final PeerMessageHandler messages;
    private final AddressAdvertiser addresses;

    /** Creates an empty table; the configured peer list arrives as an event. */
    public PeerTable(PeerSettings settings, LocalNode local, SignatureVerifier verifier, Collection<NodeId> members) {
        this.context = PeerContext.create(settings, local);
        this.sessions = context.sessions();
        this.readyPeers = new ReadyPeers(context);
        this.addresses = new AddressAdvertiser(context);
        this.handshakes =
                new HandshakeDriver(
                        context,
                        new HandshakeRules(local, addresses::own, settings.encryption(), verifier),
                        readyPeers);

        this.messages = new PeerMessageHandler(context, readyPeers, addresses);
        context.inbound().setMembers(members);
        context.dialer().setMembers(members);
        context.discovery().setMembers(members);
        context.known().setMembers(members);
    }

    /** Handles an event and returns the effects to perform, in order. */
    public List<PeerEffect> step(PeerEvent event, Instant now) {
        context.out().begin(now);
        switch (event) {
            case PeerEvent.ConnectionOpened opened -> handshakes.open(opened, now);
            case PeerEvent.ConnectionEncrypted(ConnectionId id, Bytes binding) ->
                    sessions.find(id).ifPresent(session -> handshakes.onEncrypted(session, binding));
            case PeerEvent.MessageReceived(ConnectionId id, Message message) ->
                    sessions.find(id).ifPresent(session -> onMessage(session, message, now));
            case PeerEvent.LineRefused(ConnectionId id, LineFault fault, String detail) ->
                    sessions.find(id).ifPresent(session -> onBadLine(session, fault, detail, now));
            case PeerEvent.ConnectionClosed(ConnectionId id, String reason) ->
                    onClosed(id, CloseReason.CONNECTION_LOST, reason, now);
            case PeerEvent.PathLost(ConnectionId id) ->
                    onClosed(id, CloseReason.DEAD_PATH, "its host acknowledges no packets", now);
            case PeerEvent.CloseRequested(ConnectionId id, CloseReason reason, String detail) ->
                    sessions.find(id)
                            .filter(session -> session.phase == Session.Phase.READY)
                            .ifPresent(session -> close(session, reason, detail, now));
            case PeerEvent.DialFailed(PeerAddress address, String reason) ->
                    context.dialer().onNotConnected(address, reason);
            case PeerEvent.DialUnanswered(PeerAddress address, String reason) ->
                    context.dialer().onUnanswered(address, reason);
            case PeerEvent.TimerFired(PeerTimer timer) -> onTimer(timer, now);
            case PeerEvent.PeersConfigured(List<ConfiguredPeer> peers) -> {
                context.dialer().configure(peers);
                context.discovery().begin();
            }
            case PeerEvent.AddressesLoaded(List<KnownPeer> saved) -> context.known().restore(saved, context.book());
            case PeerEvent.Announced(ConnectionId from, NodeId member, String address) ->
                    sessions.find(from).ifPresent(session -> addresses.onAnnounced(session, member, address));
            case PeerEvent.Advertised(List<ConfiguredPeer> advertised) -> {
                addresses.advertise(advertised);
                messages.broadcastAddresses();
            }
            case PeerEvent.VotersWanted(int count) -> context.discovery().wantVoters(count);
            case PeerEvent.MembersChanged changed -> {
                context.inbound().setMembers(changed.members());
                context.dialer().setMembers(changed.members());
                context.discovery().membersChanged(changed.members());
                context.known().setMembers(changed.members());
                readyPeers.onMembersChanged();
            }
        }
        context.dialer().dialQueued();
        return context.out().end();
    }

    /** Whether dials are queued, here or probably on peers. If so, an unconnected peer may still be reachable. */
    public boolean isDialling(Instant now) {
        return context.dialer().isBusy(now);
    }

    /** Returns the peer at the other end of a ready connection. */
    public Optional<PeerInfo> peer(ConnectionId connection) {
        return sessions.find(connection).flatMap(session -> session.peer);
    }

    /** Returns the key that the peer of a ready connection has authenticated with. */
    public Optional<PublicKey> key(ConnectionId connection) {
        return peer(connection).flatMap(PeerInfo::publicKey);
    }

    /** Returns the host at the other end of a connection. Unlike the address of a peer, it is not the peer's choice. */
    public Optional<String> remoteHost(ConnectionId connection) {
        return sessions.find(connection).map(session -> session.remote.host());
    }

    public boolean hasCapability(ConnectionId connection, String capability) {
        return peer(connection).filter(peer -> peer.hasCapability(capability)).isPresent();
    }

    /** Whether the peer is in the configured peer list. */
    public boolean isConfigured(ConnectionId connection) {
        return sessions.find(connection).flatMap(context.targets()::configured).isPresent();
    }

    /** Whether any peer is configured. */
    public boolean hasConfiguredPeers() {
        return context.targets().hasConfigured();
    }

    /** Returns the status of a ready connection. */
    public Optional<PeerStatus> status(ConnectionId connection) {
        return sessions.find(connection).filter(Session::isHandshakeComplete).map(Session::status);
    }

    /** Returns the active connection to a node. */
    public Optional<ConnectionId> connection(PublicKey node) {
        return sessions.current(node).map(session -> session.id);
    }

    /** Returns all ready connections, one per peer, in the order they were opened. */
    public List<ConnectionId> ready() {
        return ready(_ -> true);
    }

    /** Returns the ready connections of the matching peers. */
    public List<ConnectionId> ready(Predicate<PeerInfo> which) {
        List<ConnectionId> found = new ArrayList<>();
        for (Session session : sessions.ready()) {
            if (session.peer.filter(which).isPresent()) {
                found.add(session.id);
            }
        }
        return List.copyOf(found);
    }

    /** Records that the peer has the block at this height. */
    public void updateHeight(ConnectionId connection, long height) {
        sessions.find(connection)
                .filter(session -> session.height.orElse(-1) < height)
                .ifPresent(session -> session.height = OptionalLong.of(height));
    }

    /** Returns the peers that have recently seen another process with this node's key. */
    public Set<NodeId> duplicateKeyReporters(Instant now) {
        return context.duplicateKeys().reporters(now);
    }

    /** Returns this node's advertised address, or else its listen address, if known. */
    public Optional<PeerAddress> ownAddress() {
        return addresses.own();
    }

    /** Returns seed addresses for nodes joining the network; empty if no address is known. */
    public List<PeerAddress> seedAddresses() {
        return addresses.seedAddresses();
    }

    /** Returns the peers whose connections repeatedly close early, sorted by address. */
    public List<FlappingPeer> flapping(Instant now) {
        return context.dialer().flapping(now);
    }

    /** Returns why a configured peer refuses this node, if one says so. */
    public Optional<PeerReport.RefusedByPeer> refusal() {
        return context.targets().refusal();
    }

    /** Returns the peer state for {@code /status} and metrics. */
    public PeersSnapshot snapshot() {
        return new PeersSnapshot(
                sessions.readyByNodeId().map(Session::status).toList(),
                context.targets().missing(),
                context.counts().counters(),
                context.book().size());
    }

    private void close(Session session, CloseReason reason, String detail, Instant now) {
        if (reason.isFault()) {
            context.inbound().onFault(session, now);
        }
        readyPeers.close(session, reason, detail, now);
    }

    private void onMessage(Session session, Message message, Instant now) {
        if (session.isHandshakeComplete()) {
            messages.onMessage(session, message, now);
        } else {
            handshakes.advance(session, message, now);
        }
    }

    private void onBadLine(Session session, LineFault fault, String detail, Instant now) {
        context.out().add(new PeerReport.LineRefused(session.id, session.remote, fault, detail));
        if (session.isHandshakeComplete()) {
            messages.onBadLine(session, fault, detail, now);
        } else {
            handshakes.fail(session, new Refused(PeerMessageHandler.reason(fault), detail), now);
        }
    }

    private void onClosed(ConnectionId id, CloseReason reason, String detail, Instant now) {
        sessions.find(id)
                .ifPresent(session -> {
                    if (session.isHandshakeComplete()) {
                        readyPeers.onClosed(session, reason, detail, now);
                    } else {
                        handshakes.onClosed(session, new Refused(reason, detail), now);
                    }
                });
    }

    private void onTimer(PeerTimer timer, Instant now) {
        switch (timer) {
            case PeerTimer.HandshakeDeadline(ConnectionId id) ->
                    sessions.find(id)
                            .filter(session -> !session.isHandshakeComplete())
                            .ifPresent(session -> handshakes.onDeadline(session, now));
            case PeerTimer.PingDue(ConnectionId id) ->
                    sessions.find(id).ifPresent(session -> readyPeers.onPingDue(session, now));
            case PeerTimer.StableAfter(ConnectionId id) -> sessions.find(id).ifPresent(context.dialer()::onStable);
            case PeerTimer.RetirementDeadline(ConnectionId id) ->
                    sessions.find(id).ifPresent(readyPeers::onRetirementDeadline);
            case PeerTimer.DialDue(PeerAddress address) -> context.dialer().onDue(address);
            case PeerTimer.DialWindowDue() -> context.dialer().onWindowDue();
            case PeerTimer.CandidatesDue() -> context.discovery().onDue();
        }
    }
}
