package io.timecoin.node.peers;

import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.PeersSnapshot.PeerCounters;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts handshakes and closed connections. */
final class PeerCounts {
    private final SortedMap<CloseReason, Long> closed = new TreeMap<>();
    private long begun;
    private long completed;
    private long failed;
    private long failedWithUnknownPeers;
    private long refused;
    private long duplicates;
    private long connectionsLost;

    void begun() {
        begun++;
    }

    void completed() {
        completed++;
    }

    void failed(boolean isUnknownPeer) {
        failed++;
        if (isUnknownPeer) {
            failedWithUnknownPeers++;
        }
    }

    void refused() {
        refused++;
    }

    void duplicate() {
        duplicates++;
    }

    void connectionLost() {
        connectionsLost++;
    }

    void closed(CloseReason reason) {
        closed.merge(reason, 1L, Long::sum);
    }

    PeerCounters counters() {
        return new PeerCounters(
                begun, completed, failed, failedWithUnknownPeers, refused, duplicates, connectionsLost, closed);
    }
}
