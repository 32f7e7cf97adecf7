package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions with a limit that a busy machine does not reach. */
public final class Eventually {
    private static final Duration LIMIT = Duration.ofMinutes(8);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /** Looks start programs and ask API servers: they must leave the processor to what is waited for. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** A look that starts a JVM is paid for with as long a pause, up to this. */
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(3);

    private Eventually() {}

    /** Waits until it holds; {@code what} says what did not come. */
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        long pause = FIRST_PAUSE.toNanos();
        for (long began = System.nanoTime(); !condition.getAsBoolean(); began = System.nanoTime()) {
            assertThat(System.nanoTime()).as("still waiting for: %s", what).isLessThan(end);
            long look = Math.min(System.nanoTime() - began, LONGEST_LOOK.toNanos());
            LockSupport.parkNanos(pause + look);
            pause = Math.min(pause + FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
        }
    }
}
