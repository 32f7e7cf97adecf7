package io.timecoin.node.loop;

import java.time.Instant;

/** Supplies the event loop's two clocks: wall-clock time for slots and monotonic time for delays. */
public interface LoopClock {
    Instant now();

    /** Returns monotonic nanoseconds since an arbitrary origin. */
    long nanoTime();
}
