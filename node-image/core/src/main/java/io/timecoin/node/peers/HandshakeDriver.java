package io.timecoin.node.peers;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.Session.Phase;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.peers.handshake.EncryptionOffer;
import io.timecoin.node.peers.handshake.HandshakeResult.Accepted;
import io.timecoin.node.peers.handshake.HandshakeResult.Encrypt;
import io.timecoin.node.peers.handshake.HandshakeResult.Reference;
import io.timecoin.node.peers.handshake.HandshakeResult.Refused;
import io.timecoin.node.peers.handshake.HandshakeRules;
import io.timecoin.node.peers.handshake.LinkState;
import io.timecoin.node.peers.handshake.Refusals;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.NodeHello;
import java.time.Instant;
import java.util.Optional;

/**
 * Drives a connection's handshake, from the open socket to an authenticated peer (protocol.md, Handshake). The dialer
 * is the side that opened the connection, and the acceptor is the other. They exchange nonces, and each signs both to
 * prove that it holds its key. {@link HandshakeRules} builds and checks the messages; this class moves through the
 * {@link Phase}s:
 *
 * <pre>
 * Role      Phase               Receives            Sends            Next phase
 * dialer    (connected)                             Handshake        AWAITING_ACK
 *           AWAITING_ACK        signed Ack          signed Ack       READY
 *           AWAITING_ACK        Ack "Encrypt"       Handshake (TLS)  AWAITING_ACK
 *           AWAITING_ACK        bare Ack (*)                         READY
 * acceptor  (accepted)                                               AWAITING_HANDSHAKE
 *           AWAITING_HANDSHAKE  Handshake           signed Ack       AWAITING_PROOF
 *           AWAITING_HANDSHAKE  offer to encrypt    Ack "Encrypt"    AWAITING_HANDSHAKE
 *           AWAITING_HANDSHAKE  bare Handshake (*)  bare Ack         READY
 *           AWAITING_PROOF      signed Ack                           READY
 * </pre>
 *
 * <p>"Encrypt" takes the {@link LinkState} from {@code Plain} through {@code Securing} to {@code Encrypted}. Any other
 * message, a failed check or the timeout closes the connection. {@link ReadyPeers} takes over at {@code READY}.
 *
 * <p>(*) An unsigned message from a reference node, which runs {@code timed} 0.1.0 and has no identity. Such a node may
 * send other messages before its Ack, or no Ack at all. So if the dialled address may be a reference node, the dialer
 * ignores early messages, and treats the connection as ready at the timeout.
 */
final class HandshakeDriver {
    /**
     * How often the timeout is extended while other handshakes are slow too. The reply is then probably just waiting in
     * a queue.
     */
    private static final int MAX_EXTENSIONS = 3;

    private final PeerSettings settings;
    private final HandshakeRules rules;
    private final Sessions sessions;
    private final InboundPolicy inbound;
    private final DialTargets targets;
    private final Dialer dialer;
    private final PeerDiscovery discovery;
    private final PeerAddressBook book;
    private final PeerCounts counts;
    private final Step<PeerEffect> out;
    private final ReadyPeers readyPeers;

    HandshakeDriver(PeerContext context, HandshakeRules rules, ReadyPeers readyPeers) {
        this.settings = context.settings();
        this.rules = rules;
        this.sessions = context.sessions();
        this.inbound = context.inbound();
        this.targets = context.targets();
        this.dialer = context.dialer();
        this.discovery = context.discovery();
        this.book = context.book();
        this.counts = context.counts();
        this.out = context.out();
        this.readyPeers = readyPeers;
    }

    /** Starts the handshake; the dialer sends first. */
    void open(PeerEvent.ConnectionOpened event, Instant now) {
        Session session =
                new Session(
                        event.connection(),
                        event.direction(),
                        event.remote(),
                        EncryptionOffer.addTo(event.nonce(), settings.encryption()),
                        now);
        counts.begun();
        out.add(new PeerReport.HandshakeBegun(session.id, session.direction, session.remote));
        if (!session.isOutbound()) {
            Optional<Refused> refusal = inbound.checkNewConnection(session, sessions.all(), now);
            if (refusal.isPresent()) {
                fail(session, refusal.get(), now);
                return;
            }
            inbound.evictionCandidate(sessions.all()).ifPresent(slowest -> fail(slowest, noRoom(), now));
        }
        sessions.add(session);
        armDeadline(session);
        if (session.isOutbound()) {
            dialer.onConnected(session.remote);
            out.add(new PeerEffect.Send(session.id, rules.opening(session.nonce)));
        }
    }

    /** Handles the next message of a handshake in progress. */
    void advance(Session session, Message message, Instant now) {
        switch (message) {
            // It arrived in plaintext, so anyone could have injected it.
            case Message early when session.link instanceof LinkState.Securing ->
                    fail(
                            session,
                            new Refused(
                                    CloseReason.MESSAGE_BEFORE_HANDSHAKE,
                                    early.name() + " before the connection was encrypted"),
                            now);
            case Handshake handshake when session.phase == Phase.AWAITING_HANDSHAKE ->
                    onHandshake(session, handshake, now);
            case Ack ack when session.phase == Phase.AWAITING_ACK ->
                    Refusals.read(session.remote, ack)
                            .ifPresentOrElse(
                                    refusal -> onRefusal(session, refusal, now), () -> onAnswer(session, ack, now));
            case Ack ack when session.phase == Phase.AWAITING_PROOF -> onProof(session, ack, now);
            case Message other -> onOther(session, other, now);
        }
    }

    /** Restarts the handshake once the connection is encrypted. */
    void onEncrypted(Session session, Bytes binding) {
        if (session.link instanceof LinkState.Securing) {
            session.link = new LinkState.Encrypted(binding);
            armDeadline(session);
            if (session.isOutbound()) {
                out.add(new PeerEffect.Send(session.id, rules.opening(session.nonce)));
            }
        }
    }

    /** Handles the handshake timeout. */
    void onDeadline(Session session, Instant now) {
        if (mayBeSilentReference(session)) {
            readyPeers.add(session, now);
        } else if (dialer.isCongested(now) && session.extensions++ < MAX_EXTENSIONS) {
            armDeadline(session);
        } else {
            fail(
                    session,
                    new Refused(CloseReason.HANDSHAKE_TIMEOUT, "no handshake within " + settings.handshakeTimeout()),
                    now);
        }
    }

    /** Aborts the handshake and closes the connection. */
    void fail(Session session, Refused why, Instant now) {
        sessions.remove(session);
        out.add(new PeerEffect.Close(session.id, why.reason(), why.detail()));
        recordFailure(session, why, now);
    }

    /** Called when the peer or the network closes the connection during the handshake. */
    void onClosed(Session session, Refused why, Instant now) {
        sessions.remove(session);
        recordFailure(session, why, now);
    }

    /** Arms the timeout. It restarts before and after TLS setup, so that a slow node's work is not wasted. */
    private void armDeadline(Session session) {
        out.add(new PeerEffect.Arm(new PeerTimer.HandshakeDeadline(session.id), settings.handshakeTimeout()));
    }

    private void onHandshake(Session session, Handshake handshake, Instant now) {
        switch (rules.checkOpening(handshake, session.link)) {
            case Accepted(NodeHello hello) -> {
                session.onHello(hello);
                session.phase = Phase.AWAITING_PROOF;
                out.add(new PeerEffect.Send(session.id, rules.answer(session.nonce, hello, session.link)));
            }
            case Encrypt() -> encrypt(session, Optional.of(rules.encryptAnswer()));
            case Reference() -> {
                Optional<Refused> refusal = inbound.checkAfterHandshake(session, sessions.all(), now);
                if (refusal.isPresent()) {
                    fail(session, refusal.get(), now);
                } else {
                    out.add(new PeerEffect.Send(session.id, rules.plainAnswer()));
                    readyPeers.add(session, now);
                }
            }
            case Refused refused -> {
                if (refused.reason() == CloseReason.SELF_CONNECTION) {
                    handshake
                            .node()
                            .flatMap(own -> sessions.dialledWith(own.nonce()))
                            .ifPresent(own -> fail(own, refused, now));
                }
                // A dialer that is banned or over a limit is not told the reason.
                Refusals.explain(handshake, refused)
                        .filter(_ -> inbound.checkAfterHandshake(session, sessions.all(), now).isEmpty())
                        .ifPresent(ack -> out.add(new PeerEffect.Send(session.id, ack)));
                fail(session, refused, now);
            }
        }
    }

    /**
     * Reports why the peer refused the handshake. The reason is not signed, so the dial fails like any other, whatever
     * it says.
     */
    private void onRefusal(Session session, PeerReport.RefusedByPeer refusal, Instant now) {
        out.add(refusal);
        fail(session, new Refused(CloseReason.REFUSED_BY_PEER, "refused with " + refusal.reason()), now);
        dialer.onRefusal(refusal);
    }

    private void onAnswer(Session session, Ack ack, Instant now) {
        Optional<NodeId> expected = targets.expected(session.remote);
        switch (rules.checkAnswer(ack, session.nonce, session.link, expected)) {
            case Accepted(NodeHello hello) -> {
                session.onHello(hello);
                Optional<Refused> needless = checkLearnedPeer(session, hello, now);
                if (needless.isPresent()) {
                    fail(session, needless.get(), now);
                } else {
                    out.add(new PeerEffect.Send(session.id, rules.proof(session.nonce, hello, session.link)));
                    readyPeers.add(session, now);
                }
            }
            case Encrypt() -> encrypt(session, Optional.empty());
            case Reference() -> readyPeers.add(session, now);
            case Refused refused -> fail(session, refused, now);
        }
    }

    private void onProof(Session session, Ack ack, Instant now) {
        rules.checkProof(ack, session.hello.orElseThrow(), session.nonce, session.link)
                .or(() -> inbound.checkAfterHandshake(session, sessions.all(), now))
                .ifPresentOrElse(refused -> fail(session, refused, now), () -> readyPeers.add(session, now));
    }

    private void encrypt(Session session, Optional<Message> lastInTheClear) {
        session.link = new LinkState.Securing();
        armDeadline(session);
        out.add(new PeerEffect.Encrypt(session.id, lastInTheClear));
    }

    private void onOther(Session session, Message message, Instant now) {
        // A reference node broadcasts on a connection before it has acknowledged it (protocol.md,
        // Reference nodes).
        if (mayBeSilentReference(session)) {
            return;
        }
        fail(
                session,
                new Refused(CloseReason.MESSAGE_BEFORE_HANDSHAKE, message.name() + " before the end of the handshake"),
                now);
    }

    private boolean mayBeSilentReference(Session session) {
        return session.phase == Phase.AWAITING_ACK
                && session.link instanceof LinkState.Plain
                && settings.encryption() != Encryption.REQUIRED
                && targets.allowsReferenceNode(session.remote);
    }

    /** Rejects a peer at a learned address if it is already connected or not needed. */
    private Optional<Refused> checkLearnedPeer(Session session, NodeHello peer, Instant now) {
        if (targets.isConfigured(session.remote)) {
            return Optional.empty();
        }
        boolean isConnected =
                sessions.current(peer.id())
                        .filter(current -> current.startMillis() >= session.startMillis())
                        .isPresent();
        if (!isConnected && discovery.isWanted(peer.id())) {
            return Optional.empty();
        }
        book.onContact(session.remote, Optional.of(peer.id()), now);
        return Optional.of(
                isConnected
                        ? new Refused(CloseReason.DUPLICATE, "the peer at this learned address is connected already")
                        : new Refused(CloseReason.NO_SLOT, "this node has enough peers and needs only voters"));
    }

    private void recordFailure(Session session, Refused why, Instant now) {
        counts.closed(why.reason());
        if (why.reason().isRefusal()) {
            counts.refused();
            out.add(new PeerReport.ConnectionRefused(session.id, session.remote, why.reason(), why.detail()));
        } else {
            counts.failed(isUnknownPeer(session));
            out.add(
                    new PeerReport.HandshakeFailed(
                            session.id, session.direction, session.remote, why.reason(), why.detail()));
        }
        if (why.reason().isFault()) {
            inbound.onFault(session, now);
        }
        if (session.isOutbound()) {
            if (why.reason() == CloseReason.SELF_CONNECTION) {
                dialer.onSelf(session.remote);
            } else if (why.reason() == CloseReason.DEAD_PATH) {
                dialer.onUnanswered(session.remote, why.detail());
            } else {
                dialer.onFailure(session.remote, why.detail());
            }
        }
    }

    /**
     * Whether the peer is unknown, which is any peer except one that this node dialled with a configured node ID.
     * Anyone can dial in or announce an address, so such a failure says nothing about the health of the network.
     */
    private boolean isUnknownPeer(Session session) {
        return !session.isOutbound() || targets.expected(session.remote).isEmpty();
    }

    private static Refused noRoom() {
        return new Refused(CloseReason.NO_SLOT, "all slots were taken before the handshake completed");
    }
}
