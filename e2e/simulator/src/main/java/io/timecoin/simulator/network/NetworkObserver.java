package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;

/** Observes a simulated network without changing it. */
public interface NetworkObserver {
    /** Called when a node's process starts from its disk. */
    default void started(VirtualNode node) {}

    /** Called when a node's process ends, by a crash or a shutdown. */
    default void ended(VirtualNode node) {}

    /** Called before a node processes an event. */
    default void beforeEvent(VirtualNode node, NodeEvent event) {}

    /** Called for each effect when the event loop performs it. On a slow node, messages leave later. */
    void performed(VirtualNode node, NodeEffect effect);
}
