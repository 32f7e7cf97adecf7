package io.timecoin.node.app.runtime;

import java.time.Instant;

/** Supplies the event loop's two clocks: wall-clock time for slots and monotonic time for delays. */
public interface LoopClock {
    Instant now();

    /** Returns monotonic nanoseconds since an arbitrary origin. */
    long nanoTime();

    /** Returns the system clocks. */
    static LoopClock system() {
        return new LoopClock() {
            @Override
            public Instant now() {
                return Instant.now();
            }

            @Override
            public long nanoTime() {
                return System.nanoTime();
            }
        };
    }
}
