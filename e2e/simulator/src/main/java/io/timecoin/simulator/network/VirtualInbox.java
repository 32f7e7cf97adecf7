package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeEvent;
import java.util.ArrayDeque;
import java.util.Deque;

/** Holds the events that wait for a busy node, in the order in which the real event loop would take them. */
final class VirtualInbox {
    private final Deque<NodeEvent> events = new ArrayDeque<>();
    private final Deque<NodeEvent> dueTimers = new ArrayDeque<>();
    private boolean tookTimer;

    /** Adds an event. On a limited CPU, a timeout overtakes the messages that would have prevented it. */
    void add(NodeEvent event, boolean isCpuLimited) {
        (event instanceof NodeEvent.TimerFired && isCpuLimited ? dueTimers : events).add(event);
    }

    boolean isEmpty() {
        return dueTimers.isEmpty() && events.isEmpty();
    }

    /** Timers go first, but never twice in a row: a tick of the event loop takes at least one event. */
    NodeEvent take() {
        tookTimer = !dueTimers.isEmpty() && (!tookTimer || events.isEmpty());
        return (tookTimer ? dueTimers : events).remove();
    }

    void clear() {
        events.clear();
        dueTimers.clear();
    }
}
