package io.timecoin.node.log;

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
import java.time.InstantSource;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs peer events. Those that any remote host can trigger are rate-limited per kind by {@link LogRateLimiter}. */
final class PeerLog {
    private static final Logger LOG = LoggerFactory.getLogger("peers");

    private final InstantSource clock;
    private final SortedMap<String, LogRateLimiter> gates = new TreeMap<>();

    PeerLog(InstantSource clock) {
        this.clock = clock;
    }

    void write(PeerReport report) {
        switch (report) {
            case HandshakeBegun begun ->
                    LogLine.at(Level.DEBUG, LOG)
                            .with("address", begun.remote().toString())
                            .with("direction", begun.direction())
                            .log("connection opened");
            case HandshakeCompleted done ->
                    LogLine.at(Level.INFO, LOG)
                            .with(done.peer())
                            .with("version", done.peer().version())
                            .with("encrypted", done.peer().encrypted())
                            .with("took", done.took())
                            .log("handshake completed");
            case HandshakeFailed failed -> write(failed);
            case ConnectionRefused refused -> write(refused);
            case RefusedByPeer refusal -> write(refusal);
            case DuplicateResolved duplicate ->
                    LogLine.at(Level.INFO, LOG)
                            .with(duplicate.peer())
                            .with("kept", duplicate.kept().toString())
                            .with("ended", duplicate.ended().toString())
                            .log("duplicate connection closed");
            case PeerLost lost ->
                    LogLine.at(Level.WARN, LOG)
                            .with(lost.peer())
                            .with("reason", lost.reason())
                            .with("detail", lost.detail())
                            .log("connection lost");
            case PongMissed missed ->
                    LogLine.at(Level.WARN, LOG)
                            .with(missed.peer())
                            .with("missed", missed.missed())
                            .log("ping timed out");
            case LineRefused refused -> write(refused);
            case AddressBanned banned ->
                    limited(
                            "address banned",
                            Level.WARN,
                            line -> line.with("host", banned.host()).with("seconds", banned.duration().toSeconds()));
            case DialFailed failed -> write(failed);
        }
    }

    private void write(HandshakeFailed failed) {
        limited(
                "handshake failed",
                Level.WARN,
                line ->
                        line.with("address", failed.remote().toString())
                                .with("direction", failed.direction())
                                .with("reason", failed.reason())
                                .with("detail", failed.detail()));
    }

    private void write(ConnectionRefused refused) {
        limited(
                "connection refused",
                Level.WARN,
                line ->
                        line.with("address", refused.remote().toString())
                                .with("reason", refused.reason())
                                .with("detail", refused.detail()));
    }

    private void write(RefusedByPeer refusal) {
        limited(
                "a peer refuses this node",
                Level.WARN,
                line ->
                        line.with("address", refusal.address().toString())
                                .with("reason", refusal.reason())
                                .with("peerSays", refusal.detail())
                                .with("advice", refusal.advice()));
    }

    private void write(LineRefused refused) {
        limited(
                "line refused",
                Level.WARN,
                line ->
                        line.with("address", refused.remote().toString())
                                .with("fault", refused.fault())
                                .with("detail", refused.detail()));
    }

    private void write(DialFailed failed) {
        limited(
                "peer not reached",
                Level.INFO,
                line ->
                        line.with("peer", failed.name())
                                .with("address", failed.address().toString())
                                .with("reason", failed.reason())
                                .with("attempts", failed.attempts()));
    }

    private void limited(String what, Level level, UnaryOperator<LogLine> fields) {
        LogRateLimiter gate = gates.computeIfAbsent(what, _ -> new LogRateLimiter());
        if (gate.tryAcquire(clock.instant())) {
            gate.addWithheldCount(fields.apply(LogLine.at(level, LOG))).log(what);
        }
    }
}
