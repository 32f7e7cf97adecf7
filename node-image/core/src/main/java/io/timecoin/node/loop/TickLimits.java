package io.timecoin.node.loop;

import java.time.Duration;

/**
 * Where a tick of the {@link EventLoop} ends. Only speed depends on it.
 *
 * @param entries the maximum number of inbox entries: one disk write covers many events, yet none waits long for it
 * @param time a tick takes no further entry after this time, because its messages, votes included, wait for its end
 */
public record TickLimits(int entries, Duration time) {
    /** The limits of a real node. */
    public static final TickLimits DEFAULT = new TickLimits(256, Duration.ofMillis(50));
}
