package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.node.net.DropReason;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.net.ReadAccounts;
import io.timecoin.node.net.SocketStats;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.wire.WireLimits;

/** Exports socket statistics and the configured connection limits. */
public final class SocketMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private SocketMetrics() {}

    /** Registers the socket statistics. */
    public static void register(MeterRegistry registry, SocketStats stats) {
        MetricFactory metrics = new MetricFactory(registry);
        metrics.functionCounter(
                "connections.turned.away", "Connections rejected by a socket limit", stats, SocketStats::rejected);
        metrics.functionCounter(
                "reading.paused", "Times that a connection waited for its account", stats, SocketStats::pauses);
        metrics.functionGauge("queued", "Bytes queued for sending to peers", "bytes", stats::queuedBytes);
        metrics.functionGauge(
                "unfinished.lines", "Bytes of partially received messages", "bytes", stats::unfinishedBytes);
        metrics.functionCounter(
                "parsing.seconds",
                "Time spent parsing peer messages",
                stats,
                counted -> (double) counted.parsingNanos() / NANOS_PER_SECOND);
        for (DropReason reason : DropReason.values()) {
            metrics.functionCounter(
                    "connections.dropped",
                    "Connections dropped at the socket level, by reason",
                    stats,
                    counted -> counted.dropped(reason),
                    "reason",
                    CountersByKind.tag(reason));
        }
    }

    /** Registers the configured limits, so that usage can be compared with them. */
    public static void registerLimits(MeterRegistry registry, NetworkSettings sockets, PeerSettings peers) {
        MetricFactory metrics = new MetricFactory(registry);
        limit(metrics, "inbound", sockets.maxInbound());
        limit(metrics, "inbound_per_address", sockets.maxInboundPerAddress());
        limit(metrics, "inbound_ready", peers.slots().inbound());
        limit(metrics, "unproven_per_address", peers.slots().unprovenPerAddress());
        limit(metrics, "strangers_per_address", peers.slots().unknownPeersPerAddress());
        limit(metrics, "faults_until_ban", peers.bans().faults());
        limit(metrics, "known_addresses", peers.candidates().maxKnown());
        limit(metrics, "queued_bytes_per_peer", sockets.maxQueuedBytes());
        limit(metrics, "queued_messages_per_peer", sockets.maxQueuedMessages());
        limit(metrics, "unfinished_lines_bytes", sockets.maxUnfinishedBytes());
        limit(metrics, "answer_bytes", sockets.maxAnswerBytes());
        limit(metrics, "unhandled_messages_per_peer", ReadAccounts.SHARE_BYTES / ReadAccounts.MESSAGE_BYTES);
        limit(metrics, "unhandled_payments_per_peer", ReadAccounts.SHARE_BYTES / ReadAccounts.PAYMENT_BYTES);
        limit(metrics, "missed_pongs", peers.pings().maxMissed());
        limit(metrics, "handshake_seconds", peers.handshakeTimeout().toSeconds());
        limit(metrics, "write_seconds", sockets.writeDeadline().toSeconds());
        limit(metrics, "ban_seconds", peers.bans().duration().toSeconds());
        limit(metrics, "line_bytes", WireLimits.LINE_BYTES);
        limit(metrics, "stranger_line_bytes", WireLimits.UNTRUSTED_LINE_BYTES);
        limit(metrics, "handshake_line_bytes", WireLimits.HANDSHAKE_LINE_BYTES);
    }

    private static void limit(MetricFactory metrics, String name, long value) {
        metrics.gauge("limit", "Configured connection limits, message size limits and timeouts", "limit", name)
                .set(value);
    }
}
