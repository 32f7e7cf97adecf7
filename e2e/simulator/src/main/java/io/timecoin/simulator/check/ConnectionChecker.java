package io.timecoin.simulator.check;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks in every run that a node forgets a connection that it closes. No event reminds it, and it would refuse the
 * peer's next one.
 */
final class ConnectionChecker implements NetworkObserver {
    private final Set<ConnectionId> closed = new HashSet<>();

    /** A step may have addressed a message before it decided to close, so these count as closed from the next event. */
    private final List<ConnectionId> closing = new ArrayList<>();

    @Override
    public void beforeEvent(VirtualNode node, NodeEvent event) {
        if (!closing.isEmpty()) {
            closed.addAll(closing);
            closing.clear();
        }
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeAction.Close close) {
            closing.add(close.connection());
        } else if (effect instanceof NodeAction.Send(List<ConnectionId> to, Message message)
                && to.stream().anyMatch(closed::contains)) {
            throw new Violation(
                    "%s sends %s on a connection that it has closed"
                            .formatted(node, message.getClass().getSimpleName()));
        }
    }
}
