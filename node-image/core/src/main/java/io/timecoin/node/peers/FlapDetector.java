package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.status.FlappingPeer;
import io.timecoin.node.step.BoundedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks addresses whose connections repeatedly close early. A reference node keeps one connection per IP address, so
 * nodes behind the same address evict each other although every handshake succeeds (protocol.md, Reference nodes).
 */
final class FlapDetector {
    /** A connection is stable after this time, which exceeds the first backoff of any node it evicted. */
    static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    /** The delay after the second consecutive short-lived connection; it doubles with each further one. */
    static final Duration FIRST_PENALTY = Duration.ofSeconds(15);

    static final Duration MAX_PENALTY = Duration.ofMinutes(10);

    /** Consecutive short-lived connections after which the status lists the peer; fewer can be chance. */
    static final int REPORTED_FROM = 3;

    /** Enough to reach the longest penalty; more would overflow. */
    private static final int MAX_DOUBLINGS = 10;

    /** Maximum number of tracked addresses, the same as in the address book. */
    private static final int MAX_ADDRESSES = 1_000;

    /** A flap expires after this long without another; the peer has been redialled by then. */
    private static final Duration RETENTION = MAX_PENALTY.multipliedBy(2);

    private record Flap(String name, boolean reference, long peerStart, int drops, String reason, Instant at) {}

    private final Map<PeerAddress, Flap> flaps = new BoundedMap<>(MAX_ADDRESSES);

    /** Called when the last connection to the peer at this address closes. A peer restart resets the count. */
    void onLost(PeerAddress address, Session session, String reason, Instant now) {
        if (isStable(session, now)) {
            flaps.remove(address);
            return;
        }
        int before =
                find(address, now).filter(flap -> flap.peerStart() == session.startMillis()).map(Flap::drops).orElse(0);
        String name = session.peer.map(PeerInfo::name).orElse("");
        flaps.put(address, new Flap(name, session.hello.isEmpty(), session.startMillis(), before + 1, reason, now));
    }

    void remove(PeerAddress address) {
        flaps.remove(address);
    }

    /** Returns the number of consecutive short-lived connections. */
    int drops(PeerAddress address, Instant now) {
        return find(address, now).map(Flap::drops).orElse(0);
    }

    /** Returns the remaining delay before a non-voting peer may be dialled, or zero. */
    Duration penalty(PeerAddress address, Instant now) {
        return find(address, now)
                .filter(flap -> flap.drops() > 1)
                .map(flap -> Duration.between(now, flap.at().plus(penalty(flap.drops()))))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    /** Returns the flapping peers, sorted by address. */
    List<FlappingPeer> flapping(Instant now) {
        return flaps.keySet().stream()
                .sorted()
                .flatMap(address ->
                        find(address, now)
                                .filter(flap -> flap.drops() >= REPORTED_FROM)
                                .map(flap ->
                                        new FlappingPeer(
                                                address.toString(),
                                                flap.name(),
                                                flap.drops(),
                                                flap.reason(),
                                                flap.reference()))
                                .stream())
                .toList();
    }

    private Optional<Flap> find(PeerAddress address, Instant now) {
        return Optional.ofNullable(flaps.get(address)).filter(flap -> now.isBefore(flap.at().plus(RETENTION)));
    }

    private static Duration penalty(int drops) {
        Duration doubled = FIRST_PENALTY.multipliedBy(1L << Math.min(drops - 2, MAX_DOUBLINGS));
        return doubled.compareTo(MAX_PENALTY) < 0 ? doubled : MAX_PENALTY;
    }

    private static boolean isStable(Session session, Instant now) {
        return !now.isBefore(session.readyAt.plus(STABLE_AFTER));
    }
}
