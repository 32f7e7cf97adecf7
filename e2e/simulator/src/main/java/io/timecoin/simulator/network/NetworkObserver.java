package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;

/** Observes a simulated network without changing it. */
public interface NetworkObserver {
    /** Called when a node's process starts from its disk. */
    default void started(VirtualNode node) {}

    /** Called before a node processes an event. */
    default void beforeEvent(VirtualNode node, NodeEvent event) {}

    /** Called for each effect of a node, after the step's writes are on its disk. */
    void performed(VirtualNode node, NodeEffect effect);
}
