package io.timecoin.node.peers;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.handshake.HandshakeResult.Refused;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Admits inbound connections, enforcing per-address and total limits, slots reserved for voters, and address bans. An
 * authenticated voter is never rejected, because addresses are shared and reassigned.
 */
final class InboundPolicy {
    /** Maximum number of hosts with tracked faults; the one whose last fault is oldest is evicted. */
    private static final int MAX_FAULTY_HOSTS = 4_096;

    /** One in this many slots is withheld from non-voters, so that there is always room for handshakes. */
    private static final int HANDSHAKE_SHARE = 10;

    /** A banned address may run one handshake at a time, so that a voter there can still authenticate. */
    private static final int MAX_HANDSHAKES_WHILE_BANNED = 1;

    private record Faults(int count, Instant last, Instant bannedUntil) {}

    private final PeerSettings settings;
    private final Step<PeerEffect> out;
    private final NavigableMap<String, Faults> faultyHosts = new TreeMap<>();
    private NavigableSet<NodeId> members = new TreeSet<>();

    InboundPolicy(PeerSettings settings, Step<PeerEffect> out) {
        this.settings = settings;
        this.out = out;
    }

    void setMembers(Collection<NodeId> newMembers) {
        members = new TreeSet<>(newMembers);
    }

    /** Returns the rejection of a new connection that may not start its handshake. */
    Optional<Refused> checkNewConnection(Session opened, Collection<Session> others, Instant now) {
        String host = opened.remote.host();
        int limit = isBanned(host, now) ? MAX_HANDSHAKES_WHILE_BANNED : settings.slots().unprovenPerAddress();
        long unproven = count(others, session -> !session.isHandshakeComplete() && isOf(host, session));
        if (unproven < limit) {
            return Optional.empty();
        }
        return Optional.of(
                isBanned(host, now)
                        ? banned(host)
                        : new Refused(CloseReason.NO_SLOT, unproven + " handshakes in progress from " + host));
    }

    /** Returns the oldest inbound connection still in its handshake, to evict it if all slots are taken. */
    Optional<Session> evictionCandidate(Collection<Session> sessions) {
        if (count(sessions, session -> true) < settings.slots().inbound()) {
            return Optional.empty();
        }
        return sessions.stream()
                .filter(session -> !session.isOutbound() && !session.isHandshakeComplete())
                .min(Comparator.comparing(session -> session.id));
    }

    /** Returns the rejection of a peer that has completed its handshake but may not stay connected. */
    Optional<Refused> checkAfterHandshake(Session proven, Collection<Session> sessions, Instant now) {
        if (proven.isOutbound() || isMember(proven)) {
            return Optional.empty();
        }
        String host = proven.remote.host();
        if (isBanned(host, now)) {
            return Optional.of(banned(host));
        }
        Predicate<Session> isUnknownPeer =
                session -> session != proven && session.isHandshakeComplete() && !isMember(session);
        if (count(sessions, isUnknownPeer.and(session -> isOf(host, session)))
                >= settings.slots().unknownPeersPerAddress()) {
            return Optional.of(new Refused(CloseReason.NO_SLOT, "too many connections from " + host));
        }
        if (count(sessions, isUnknownPeer) >= nonVoterSlots()) {
            return Optional.of(new Refused(CloseReason.NO_SLOT, "the remaining slots are kept for masternodes"));
        }
        return Optional.empty();
    }

    /** Records a fault against the connection's address, and bans the address at the threshold. */
    void onFault(Session session, Instant now) {
        if (session.isOutbound() || (session.isHandshakeComplete() && isMember(session))) {
            return;
        }
        String host = session.remote.host();
        Faults before = faultyHosts.getOrDefault(host, new Faults(0, now, now));
        boolean forgotten = before.last().plus(settings.bans().memory()).isBefore(now);
        int count = forgotten ? 1 : before.count() + 1;
        boolean bans = count >= settings.bans().faults();
        Instant until = bans ? now.plus(settings.bans().duration()) : before.bannedUntil();
        faultyHosts.put(host, new Faults(bans ? 0 : count, now, until));
        evictOldest();
        if (bans) {
            out.add(new PeerReport.AddressBanned(host, settings.bans().duration()));
        }
    }

    private void evictOldest() {
        if (faultyHosts.size() > MAX_FAULTY_HOSTS) {
            faultyHosts.entrySet().stream()
                    .min(Comparator.comparing(entry -> entry.getValue().last()))
                    .map(Map.Entry::getKey)
                    .ifPresent(faultyHosts::remove);
        }
    }

    private boolean isBanned(String host, Instant now) {
        Faults faults = faultyHosts.get(host);
        return faults != null && now.isBefore(faults.bannedUntil());
    }

    private boolean isMember(Session session) {
        return session.nodeId().filter(members::contains).isPresent();
    }

    private long nonVoterSlots() {
        int inbound = settings.slots().inbound();
        return (long) inbound - members.size() - inbound / HANDSHAKE_SHARE;
    }

    private static Refused banned(String host) {
        return new Refused(CloseReason.BANNED, host + " is banned for repeated faults");
    }

    private static boolean isOf(String host, Session session) {
        return session.remote.host().equals(host);
    }

    private static long count(Collection<Session> sessions, Predicate<Session> which) {
        return sessions.stream().filter(session -> !session.isOutbound()).filter(which).count();
    }
}
