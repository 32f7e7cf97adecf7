package io.timecoin.simulator.check;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.VirtualNode;

/** An observer that throws a {@code Violation} when a rule is broken. It overrides only what its rules need. */
interface Checker extends NetworkObserver {
    @Override
    default void performed(VirtualNode node, NodeEffect effect) {}
}
