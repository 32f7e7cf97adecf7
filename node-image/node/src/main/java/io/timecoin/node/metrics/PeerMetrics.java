package io.timecoin.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeerReport.AddressBanned;
import io.timecoin.node.peers.api.PeerReport.ConnectionRefused;
import io.timecoin.node.peers.api.PeerReport.DialFailed;
import io.timecoin.node.peers.api.PeerReport.DuplicateResolved;
import io.timecoin.node.peers.api.PeerReport.HandshakeBegun;
import io.timecoin.node.peers.api.PeerReport.HandshakeCompleted;
import io.timecoin.node.peers.api.PeerReport.HandshakeFailed;
import io.timecoin.node.peers.api.PeerReport.LineRefused;
import io.timecoin.node.peers.api.PeerReport.PeerLost;
import io.timecoin.node.peers.api.PeerReport.PongMissed;
import io.timecoin.node.peers.api.PeerReport.RefusedByPeer;
import io.timecoin.node.wire.LineFault;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Exports peer connection metrics, with close reasons and faults as tags. */
final class PeerMetrics {
    /** Ranges from a handshake on a single machine, about 10 ms, to the 10 s timeout. */
    private static final Duration[] HANDSHAKE_BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(50),
        Duration.ofMillis(250),
        Duration.ofSeconds(1),
        Duration.ofSeconds(10)
    };

    /** Maximum series of the connection matrix: more than a dashboard can show, while bounding cardinality. */
    private static final int MATRIX_ROWS = 256;

    /** The version label of a peer that speaks only protocol v1 and reports no version. */
    private static final String REFERENCE = "reference";

    private final Map<Direction, AtomicLong> peers = new EnumMap<>(Direction.class);
    private final SortedMap<ConnectionId, PeerInfo> ready = new TreeMap<>();
    private final AtomicLong encrypted;
    private final SeriesGauge matrix;
    private final CountersByKind<Direction> begun;
    private final Timer completed;
    private final CountersByKind<CloseReason> failed;
    private final CountersByKind<CloseReason> refused;
    private final Counter duplicates;
    private final CountersByKind<CloseReason> lost;
    private final Counter missedPongs;
    private final CountersByKind<LineFault> refusedLines;
    private final Counter bans;
    private final Counter failedDials;

    PeerMetrics(PrometheusMeterRegistry registry) {
        MetricFactory metrics = new MetricFactory(registry);
        for (Direction direction : Direction.values()) {
            peers.put(
                    direction,
                    metrics.gauge(
                            "peers",
                            "Established connections, by direction",
                            "direction",
                            CountersByKind.tag(direction)));
        }
        encrypted = metrics.gauge("peers.encrypted", "Established connections that are encrypted");
        matrix =
                new SeriesGauge(
                        registry,
                        "peer.connected",
                        "1 for each connected peer, with direction, version and encryption",
                        "peer",
                        "direction",
                        "encrypted",
                        "version");
        begun = metrics.counters("handshakes.begun", "Handshakes started, by direction", "direction", Direction.class);
        completed = metrics.timer("handshake", "Duration of completed handshakes", HANDSHAKE_BUCKETS);
        failed =
                metrics.counters("handshakes.failed", "Handshakes that failed, by reason", "reason", CloseReason.class);
        refused =
                metrics.counters(
                        "connections.refused",
                        "Connections refused by this node, by reason",
                        "reason",
                        CloseReason.class);
        duplicates = metrics.counter("duplicates", "Duplicate connections closed");
        lost =
                metrics.counters(
                        "connections.lost",
                        "Established connections that closed, by reason",
                        "reason",
                        CloseReason.class);
        missedPongs = metrics.counter("pongs.missed", "Ping intervals without any traffic");
        refusedLines = metrics.counters("lines.refused", "Malformed messages, by fault", "fault", LineFault.class);
        bans = metrics.counter("bans", "Peer addresses banned");
        failedDials = metrics.counter("dials.failed", "Failed outbound connection attempts");
    }

    void count(PeerReport report) {
        switch (report) {
            case HandshakeBegun open -> begun.count(open.direction());
            case HandshakeCompleted done -> {
                completed.record(done.took());
                ready.put(done.connection(), done.peer());
                updateConnected();
            }
            case HandshakeFailed failure -> failed.count(failure.reason());
            case ConnectionRefused refusal -> refused.count(refusal.reason());
            case DuplicateResolved duplicate -> {
                duplicates.increment();
                ready.remove(duplicate.ended());
                updateConnected();
            }
            case PeerLost gone -> {
                lost.count(gone.reason());
                ready.remove(gone.connection());
                updateConnected();
            }
            // It is counted as a failed handshake.
            case RefusedByPeer _ -> {}
            case PongMissed _ -> missedPongs.increment();
            case LineRefused line -> refusedLines.count(line.fault());
            case AddressBanned _ -> bans.increment();
            case DialFailed _ -> failedDials.increment();
        }
    }

    private void updateConnected() {
        peers.forEach((direction, figure) ->
                figure.set(ready.values().stream().filter(peer -> peer.direction() == direction).count()));
        encrypted.set(ready.values().stream().filter(PeerInfo::encrypted).count());
        SortedMap<String, PeerInfo> byName = new TreeMap<>();
        ready.values().forEach(peer -> byName.put(peer.name(), peer));
        matrix.set(
                byName.values().stream().limit(MATRIX_ROWS).collect(Collectors.toMap(PeerMetrics::labels, _ -> 1.0)));
    }

    private static List<String> labels(PeerInfo peer) {
        return List.of(
                peer.name(),
                CountersByKind.tag(peer.direction()),
                Boolean.toString(peer.encrypted()),
                peer.isReference() ? REFERENCE : peer.version());
    }
}
