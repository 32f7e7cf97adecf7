package io.timecoin.node.step;

import java.time.Duration;
import java.time.Instant;

/** Measures waits on the wall clock, which may be corrected at any time. */
public final class Cooldown {
    private Cooldown() {}

    /**
     * Whether a wait of this length is still running. A clock that was set back ends it, or it could last for hours.
     */
    public static boolean isRunning(Instant start, Duration length, Instant now) {
        return !now.isBefore(start) && now.isBefore(start.plus(length));
    }
}
