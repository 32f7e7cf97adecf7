package io.timecoin.node.app.runtime;

import io.timecoin.node.loop.LoopClock;
import java.time.Instant;

/** The clocks of the operating system. */
public final class SystemClock implements LoopClock {
    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }
}
