package io.timecoin.node.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The timers of one simulated process. As in the node, arming a timer replaces an equal one. */
public final class Timers<T> {
    private final VirtualClock clock;
    private final Map<T, Long> latest = new HashMap<>();
    private long armed;

    public Timers(VirtualClock clock) {
        this.clock = clock;
    }

    public void arm(T timer, Duration delay, Runnable fire) {
        long number = armed++;
        latest.put(timer, number);
        clock.after(
                delay,
                () -> {
                    if (latest.remove(timer, number)) {
                        fire.run();
                    }
                });
    }

    /** Cancels all timers, as the end of the process does. */
    public void clear() {
        latest.clear();
    }
}
