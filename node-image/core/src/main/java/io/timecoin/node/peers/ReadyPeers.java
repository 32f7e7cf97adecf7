package io.timecoin.node.peers;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.DuplicateConnections.Verdict;
import io.timecoin.node.peers.Session.Phase;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerTimer;
import io.timecoin.node.step.Cadence;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Manages connections after the handshake: selects each peer's active connection, pings it and handles its loss. The
 * rest of the node sees one connection per peer at a time.
 */
final class ReadyPeers {
    /** Each connection has its own accounts, so a peer may not collect them. Crossed dials and a redial leave two. */
    private static final int MAX_RETIRED = 2;

    private final PeerContext context;
    private final Sessions sessions;
    private final Step<PeerEffect> out;
    private final PeerInfoFactory names;
    private final Cadence pings;

    ReadyPeers(PeerContext context) {
        this.context = context;
        this.sessions = context.sessions();
        this.out = context.out();
        this.names = new PeerInfoFactory(context.targets());
        this.pings = new Cadence(context.local().startMillis(), context.settings().pings().interval());
    }

    /** Adds a connection whose handshake has just completed. */
    void add(Session session, Instant now) {
        session.phase = Phase.READY;
        session.readyAt = now;
        context.dialer().onReady(session);
        PeerInfo peer = names.describe(session);
        session.peer = Optional.of(peer);
        names.dialAddress(session)
                .ifPresent(address -> {
                    context.book().onContact(address, session.nodeId(), now);
                    context.known().onContact(session, address);
                });
        out.add(new PeerEffect.Arm(new PeerTimer.StableAfter(session.id), FlapDetector.STABLE_AFTER));
        context.counts().completed();
        context.dialer().onHandshakeCompleted(session);
        out.add(new PeerReport.HandshakeCompleted(session.id, peer, session.age(now)));
        session.nodeId()
                .flatMap(sessions::current)
                .ifPresentOrElse(older -> resolve(older, session, now), () -> activate(session, now));
    }

    /** Remembers the addresses of connected peers that have just become voters. */
    void onMembersChanged() {
        for (Session session : sessions.ready()) {
            names.dialAddress(session).ifPresent(address -> context.known().onContact(session, address));
        }
    }

    /** Closes a ready connection from this side. */
    void close(Session session, CloseReason reason, String detail, Instant now) {
        sessions.remove(session);
        out.add(new PeerEffect.Close(session.id, reason, detail));
        handleDisconnect(session, reason, detail, now);
    }

    /** Called when the peer or the network closes a ready connection. */
    void onClosed(Session session, CloseReason reason, String detail, Instant now) {
        sessions.remove(session);
        handleDisconnect(session, reason, detail, now);
    }

    /** Closes a retired duplicate connection that the peer has not closed in time. */
    void onRetirementDeadline(Session session) {
        if (session.phase == Phase.RETIRED) {
            discard(session, CloseReason.DUPLICATE);
        }
    }

    /** Returns the active connection to this session's peer. */
    ConnectionId activeConnection(Session session) {
        return session.phase == Phase.READY
                ? session.id
                : session.nodeId().flatMap(sessions::current).orElse(session).id;
    }

    /** Sends the next ping, or closes the connection after too many intervals without traffic. */
    void onPingDue(Session session, Instant now) {
        if (session.phase != Phase.READY) {
            return;
        }
        if (session.liveness.onInterval()) {
            int missed = session.liveness.missed();
            out.add(new PeerReport.PongMissed(session.id, session.peer.orElseThrow(), missed));
            if (missed >= context.settings().pings().maxMissed()) {
                close(session, CloseReason.PING_TIMEOUT, missed + " pongs missed", now);
                return;
            }
        }
        ping(session, now);
    }

    private void activate(Session session, Instant now) {
        session.phase = Phase.READY;
        sessions.activate(session);
        out.add(new PeerEffect.PeerReady(session.id, session.peer.orElseThrow()));
        boolean dialledByReference = session.hello.isEmpty() && !session.isOutbound();
        if (dialledByReference) {
            // A reference node pings on connections that it dialled (protocol.md, Reference nodes).
            armPing(session);
        } else {
            ping(session, now);
        }
        if (session.hello.isEmpty() || context.discovery().isWorthAsking(session)) {
            out.add(new PeerEffect.Send(session.id, new GetPeers()));
        }
    }

    private void ping(Session session, Instant now) {
        out.add(new PeerEffect.Send(session.id, new Ping(session.liveness.ping(now), now.getEpochSecond())));
        armPing(session);
    }

    private void armPing(Session session) {
        out.add(new PeerEffect.Arm(new PeerTimer.PingDue(session.id), pings.untilNext(out.now())));
    }

    private void resolve(Session older, Session newer, Instant now) {
        Verdict verdict = DuplicateConnections.resolve(context.local().id(), older, newer);
        boolean handover = verdict.kept() == newer;
        if (handover) {
            out.add(new PeerEffect.PeerGone(older.id, older.peer.orElseThrow(), verdict.reason()));
        }
        if (verdict.reason() == CloseReason.EARLIER_START) {
            endEarlierStart(verdict, handover);
        } else {
            endDuplicate(verdict);
        }
        if (handover) {
            activate(newer, now);
        } else if (newer.phase == Phase.RETIRED) {
            // The peer may have dialled because it lost the older connection. If so, its host
            // resets that one now.
            out.add(new PeerEffect.Send(older.id, new Ping(0, now.getEpochSecond())));
        }
    }

    private void endDuplicate(Verdict verdict) {
        Session ended = verdict.ended();
        context.counts().duplicate();
        out.add(new PeerReport.DuplicateResolved(verdict.kept().peer.orElseThrow(), verdict.kept().id, ended.id));
        if (verdict.closeHere()) {
            discard(ended, CloseReason.DUPLICATE);
        } else {
            ended.phase = Phase.RETIRED;
            out.add(
                    new PeerEffect.Arm(
                            new PeerTimer.RetirementDeadline(ended.id), context.settings().handshakeTimeout()));
            sessions.retired(ended.nodeId().orElseThrow()).stream()
                    .skip(MAX_RETIRED)
                    .forEach(oldest -> discard(oldest, CloseReason.DUPLICATE));
        }
    }

    private void endEarlierStart(Verdict verdict, boolean wasInUse) {
        Session ended = verdict.ended();
        NodeId node = ended.nodeId().orElseThrow();
        sessions.retired(node).stream()
                .filter(retired -> retired.startMillis() < verdict.kept().startMillis())
                .forEach(retired -> discard(retired, CloseReason.EARLIER_START));
        if (!wasInUse) {
            // The earlier process is still running: it has just connected.
            out.add(new PeerEffect.Send(ended.id, DuplicateKeyReports.notice()));
            out.add(new PeerEffect.Send(verdict.kept().id, DuplicateKeyReports.notice()));
        }
        discard(ended, CloseReason.EARLIER_START);
        if (wasInUse) {
            reportLost(ended, CloseReason.EARLIER_START, "the peer's process was restarted");
        }
    }

    /** Closes a connection that is no longer in use. */
    private void discard(Session session, CloseReason reason) {
        sessions.remove(session);
        context.counts().closed(reason);
        out.add(new PeerEffect.Close(session.id, reason, "another connection to this peer is kept"));
    }

    private void handleDisconnect(Session session, CloseReason reason, String detail, Instant now) {
        if (session.phase == Phase.RETIRED) {
            context.counts().closed(CloseReason.DUPLICATE);
            return;
        }
        context.counts().closed(reason);
        out.add(new PeerEffect.PeerGone(session.id, session.peer.orElseThrow(), reason));
        List<Session> retired = session.nodeId().map(sessions::retired).orElse(List.of());
        if (retired.isEmpty()) {
            reportLost(session, reason, detail);
            context.dialer().onLost(session, reason, detail);
        } else {
            activate(retired.getFirst(), now);
        }
    }

    private void reportLost(Session session, CloseReason reason, String detail) {
        context.counts().connectionLost();
        out.add(new PeerReport.PeerLost(session.id, session.peer.orElseThrow(), reason, detail));
    }
}
