package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.node.net.DropReason;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.net.PeerNetwork;
import io.timecoin.node.net.SocketFigures;
import io.timecoin.node.peers.PeerSettings;
import io.timecoin.node.wire.WireLimits;

/** Exports socket statistics and the configured connection limits. */
public final class SocketMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private SocketMetrics() {}

    /** Registers the socket statistics. */
    public static void register(MeterRegistry registry, SocketFigures figures) {
        Meters meters = new Meters(registry);
        meters.watchCount(
                "connections.turned.away",
                "Connections rejected by a socket limit",
                figures,
                SocketFigures::turnedAway);
        meters.watchCount(
                "reading.paused",
                "Times that reading paused for backpressure",
                figures,
                SocketFigures::pauses);
        meters.watch("queued", "Bytes queued for sending to peers", "bytes", figures::queuedBytes);
        meters.watch(
                "unfinished.lines",
                "Bytes of partially received messages",
                "bytes",
                figures::unfinishedBytes);
        meters.watchCount(
                "parsing.seconds",
                "Time spent parsing peer messages",
                figures,
                counted -> (double) counted.parsingNanos() / NANOS_PER_SECOND);
        for (DropReason reason : DropReason.values()) {
            meters.watchCount(
                    "connections.dropped",
                    "Connections dropped at the socket level, by reason",
                    figures,
                    counted -> counted.dropped(reason),
                    "reason",
                    CountersByKind.tag(reason));
        }
    }

    /** Registers the configured limits, so that usage can be compared with them. */
    public static void registerLimits(
            MeterRegistry registry, NetworkSettings sockets, PeerSettings peers) {
        Meters meters = new Meters(registry);
        limit(meters, "inbound", sockets.maxInbound());
        limit(meters, "inbound_per_address", sockets.maxInboundPerAddress());
        limit(meters, "inbound_ready", peers.slots().inbound());
        limit(meters, "unproven_per_address", peers.slots().unprovenPerAddress());
        limit(meters, "strangers_per_address", peers.slots().strangersPerAddress());
        limit(meters, "faults_until_ban", peers.bans().faults());
        limit(meters, "known_addresses", peers.candidates().maxKnown());
        limit(meters, "queued_bytes_per_peer", sockets.maxQueuedBytes());
        limit(meters, "queued_messages_per_peer", sockets.maxQueuedMessages());
        limit(meters, "unfinished_lines_bytes", sockets.maxUnfinishedBytes());
        limit(meters, "answer_bytes", sockets.maxAnswerBytes());
        limit(meters, "unhandled_messages_per_peer", PeerNetwork.MAX_UNHANDLED);
        limit(meters, "unhandled_payments_per_peer", PeerNetwork.MAX_UNHANDLED_PAYMENTS);
        limit(meters, "missed_pongs", peers.pings().maxMissed());
        limit(meters, "handshake_seconds", peers.handshakeTimeout().toSeconds());
        limit(meters, "write_seconds", sockets.writeDeadline().toSeconds());
        limit(meters, "ban_seconds", peers.bans().duration().toSeconds());
        limit(meters, "line_bytes", WireLimits.LINE_BYTES);
        limit(meters, "stranger_line_bytes", WireLimits.STRANGER_LINE_BYTES);
        limit(meters, "handshake_line_bytes", WireLimits.HANDSHAKE_LINE_BYTES);
    }

    private static void limit(Meters meters, String name, long value) {
        meters.figure(
                        "limit",
                        "Configured connection limits, message size limits and timeouts",
                        "limit",
                        name)
                .set(value);
    }
}
