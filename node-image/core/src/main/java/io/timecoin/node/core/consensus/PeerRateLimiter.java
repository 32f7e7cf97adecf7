package io.timecoin.node.core.consensus;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** Limits an action to once per interval for each peer. */
final class PeerRateLimiter {
    private final Duration length;
    private final Step<NodeEffect> step;
    private final SortedMap<ConnectionId, Instant> over = new TreeMap<>();

    PeerRateLimiter(Duration length, Step<NodeEffect> step) {
        this.length = length;
        this.step = step;
    }

    /** Returns whether the action is allowed for the peer now and, if so, starts its next interval. */
    boolean tryAcquire(ConnectionId peer) {
        boolean isOver = !step.now().isBefore(over.getOrDefault(peer, Instant.MIN));
        if (isOver) {
            over.put(peer, step.now().plus(length));
        }
        return isOver;
    }

    void removeConnection(ConnectionId peer) {
        over.remove(peer);
    }
}
