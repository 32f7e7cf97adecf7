package io.timecoin.node.core;

import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/** Limits an action to once per interval for each peer. */
final class PeerPause {
    private final Duration length;
    private final Step<NodeEffect> step;
    private final SortedMap<ConnectionId, Instant> over = new TreeMap<>();

    PeerPause(Duration length, Step<NodeEffect> step) {
        this.length = length;
        this.step = step;
    }

    /** Returns whether the action is allowed for the peer now and, if so, starts its next interval. */
    boolean begin(ConnectionId peer) {
        boolean isOver = !step.now().isBefore(over.getOrDefault(peer, Instant.MIN));
        if (isOver) {
            over.put(peer, step.now().plus(length));
        }
        return isOver;
    }

    void forget(ConnectionId peer) {
        over.remove(peer);
    }
}
