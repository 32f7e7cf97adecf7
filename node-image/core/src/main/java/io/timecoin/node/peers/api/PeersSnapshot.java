package io.timecoin.node.peers.api;

import io.timecoin.node.crypto.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A snapshot of the peer table.
 *
 * @param peers ready peers, sorted by node id, with reference nodes last
 * @param missing configured peers without a connection, sorted by address
 * @param knownAddresses number of addresses learned from peers
 */
public record PeersSnapshot(
        List<PeerStatus> peers, List<MissingPeer> missing, PeerCounters counters, int knownAddresses) {
    public PeersSnapshot {
        peers = List.copyOf(peers);
        missing = List.copyOf(missing);
    }

    /**
     * Returns the median of how far the voters' clocks are ahead. Anyone can connect, so others count only if no voter
     * has answered.
     */
    public Duration clockOffset(Predicate<PublicKey> isVoter) {
        return medianClockOffset(peer -> peer.publicKey().filter(isVoter).isPresent())
                .or(() -> medianClockOffset(_ -> true))
                .orElse(Duration.ZERO);
    }

    private Optional<Duration> medianClockOffset(Predicate<PeerInfo> counts) {
        List<Duration> offsets =
                peers.stream()
                        .filter(status -> counts.test(status.peer()))
                        .flatMap(status -> status.clockOffset().stream())
                        .sorted()
                        .toList();
        return offsets.stream().skip(offsets.size() / 2).findFirst();
    }

    /**
     * A ready connection as {@code /status} shows it.
     *
     * @param height highest block that the peer is known to have
     * @param roundTrip round-trip time of the last answered ping
     * @param clockOffset conservative estimate of how far the peer's clock is ahead, from whole-second timestamps
     * @param pongs number of answered pings on this connection
     * @param missedPongs number of consecutive unanswered pings
     */
    public record PeerStatus(
            ConnectionId connection,
            PeerInfo peer,
            Instant connectedSince,
            OptionalLong height,
            Optional<Duration> roundTrip,
            Optional<Duration> clockOffset,
            long pongs,
            int missedPongs) {}

    /**
     * A configured peer without a connection.
     *
     * @param attempts number of consecutive failed dials
     * @param lastFailure human-readable reason for the last failure; empty before the first
     */
    public record MissingPeer(ConfiguredPeer peer, int attempts, String lastFailure) {}

    /**
     * Connection counters since the process started. When no handshake is in progress, begun = completed + failed +
     * refused.
     *
     * @param begun connections opened, in both directions
     * @param completed completed handshakes, including those later found to be duplicates
     * @param failed failed handshakes
     * @param failedWithUnknownPeers those of the failed ones that were not dials of a peer configured with its node ID
     * @param refused connections that this node declined, e.g. no free slot, a ban or a self-connection
     * @param duplicates duplicate connections resolved
     * @param connectionsLost ready peers that disconnected, excluding duplicates
     * @param closed closed connections by reason, in enum order
     */
    public record PeerCounters(
            long begun,
            long completed,
            long failed,
            long failedWithUnknownPeers,
            long refused,
            long duplicates,
            long connectionsLost,
            SortedMap<CloseReason, Long> closed) {
        public PeerCounters {
            closed = Collections.unmodifiableSortedMap(new TreeMap<>(closed));
        }
    }
}
