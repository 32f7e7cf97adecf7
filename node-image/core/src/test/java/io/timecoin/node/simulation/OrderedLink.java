package io.timecoin.node.simulation;

import java.time.Duration;
import java.time.Instant;

/** One direction of a connection. As with TCP, nothing overtakes an earlier message, whatever their latencies. */
public final class OrderedLink {
    private final VirtualClock clock;
    private Instant lastArrival = Instant.MIN;

    public OrderedLink(VirtualClock clock) {
        this.clock = clock;
    }

    public void send(Duration latency, Runnable arrival) {
        Instant earliest = clock.now().plus(latency);
        lastArrival = earliest.isAfter(lastArrival) ? earliest : lastArrival;
        clock.at(lastArrival, arrival);
    }
}
