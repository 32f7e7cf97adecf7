package io.timecoin.node.peers.api;

import java.time.Duration;

/**
 * The limits and timeouts of the peer table.
 *
 * @param handshakeTimeout from opening a connection to completing its handshake (protocol.md, Reference nodes)
 * @param directionGrace how much longer than the other the node with the higher id waits before it redials
 * @param encryption off by default; a caller whose sockets support TLS enables it
 */
public record PeerSettings(
        Duration handshakeTimeout,
        Duration directionGrace,
        Backoff backoff,
        Pings pings,
        Slots slots,
        Candidates candidates,
        Bans bans,
        Encryption encryption) {
    /**
     * The backoff between dials of one address.
     *
     * @param initial delay after the first failure; doubles with each further one
     * @param max maximum delay
     */
    public record Backoff(Duration initial, Duration max) {
        public Backoff {
            if (!initial.isPositive() || max.compareTo(initial) < 0) {
                throw new IllegalArgumentException(
                        "the initial backoff %s must be positive and at most the maximum %s".formatted(initial, max));
            }
        }
    }

    /**
     * The keepalive settings.
     *
     * @param interval time between pings on a connection
     * @param maxMissed number of consecutive intervals without traffic that closes the connection
     */
    public record Pings(Duration interval, int maxMissed) {}

    /**
     * The limits on inbound connections. Within them, a slot is reserved for every voter.
     *
     * @param inbound maximum open connections, including those still in their handshake
     * @param unprovenPerAddress maximum handshakes in progress per address
     * @param unknownPeersPerAddress maximum connections from non-voters per address
     */
    public record Slots(int inbound, int unprovenPerAddress, int unknownPeersPerAddress) {}

    /**
     * The settings for addresses learned from peers.
     *
     * @param maxKnown capacity of the address book
     * @param wantedPeers learned addresses are dialled while there are fewer peers than this
     * @param interval time between dials of learned addresses
     */
    public record Candidates(int maxKnown, int wantedPeers, Duration interval) {}

    /**
     * The ban policy. Only voters may connect from a banned address.
     *
     * @param faults number of faults that bans an address
     * @param memory time without a fault after which the count is reset
     * @param duration length of a ban
     */
    public record Bans(int faults, Duration memory, Duration duration) {}

    /** Returns the settings for a masternode on the internet, sized for the largest voter set and slow links. */
    public static PeerSettings defaults() {
        return new PeerSettings(
                Duration.ofSeconds(10),
                Duration.ofSeconds(5),
                new Backoff(Duration.ofSeconds(10), Duration.ofSeconds(80)),
                new Pings(Duration.ofSeconds(30), 3),
                new Slots(1_200, 64, 8),
                new Candidates(1_000, 8, Duration.ofSeconds(30)),
                new Bans(5, Duration.ofHours(1), Duration.ofMinutes(5)),
                Encryption.OFF);
    }
}
