package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import java.time.Duration;
import java.util.List;

/** Observes a simulated network without changing it. */
public interface NetworkObserver {
    /** Called when a node's process starts from its disk. */
    default void started(VirtualNode node) {}

    /** Called when a node's process ends, by a crash or a shutdown. */
    default void ended(VirtualNode node) {}

    /** Called when the chain continues from a backup of this height, before any node starts again. */
    default void rewound(long height) {}

    /** Called before a node processes an event. */
    default void beforeEvent(VirtualNode node, NodeEvent event) {}

    /** Called for each effect when the event loop performs it. On a slow node, messages leave later. */
    void performed(VirtualNode node, NodeEffect effect);

    /**
     * Called for each write that has reached the disk and each action that has followed, in the order in which the core
     * made them. {@link #performed} has seen them before, with all writes first.
     */
    default void made(VirtualNode node, NodeEffect effect) {}

    /**
     * Called after a node has processed an event, although a crash may still lose the effects.
     *
     * @param uptime of the process when it took the event, on the clock of its timers
     */
    default void stepped(VirtualNode node, NodeEvent event, List<NodeEffect> effects, Duration uptime) {}
}
