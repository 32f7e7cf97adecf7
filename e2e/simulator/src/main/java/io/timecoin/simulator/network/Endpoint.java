package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeEvent;

/** A host as {@link VirtualLinks} sees it. Endpoints are compared by identity. */
public interface Endpoint {
    /** Returns the address on which it listens. */
    PeerAddress address();

    /** Whether its process runs, and so accepts connections. */
    boolean isUp();

    /** Returns a number that changes whenever its process starts or ends. */
    int incarnation();

    /** Hands an event to its process, if that runs. */
    void deliver(NodeEvent event);
}
