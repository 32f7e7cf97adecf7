package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for conditions, with a timeout that is long enough for a busy machine. */
public final class Eventually {
    private static final Duration LIMIT = Duration.ofMinutes(8);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /** Polls start programs and query API servers, so they must leave CPU time for the system under test. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Each pause is extended by the duration of the poll, which may start a JVM, up to this limit. */
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(3);

    private Eventually() {}

    /**
     * Waits until the condition holds. {@code what} names it in the failure message. An interrupt, which is the test's
     * timeout, fails the wait and is cleared, so that the test can still clean up.
     */
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        long pause = FIRST_PAUSE.toNanos();
        for (long began = System.nanoTime(); !condition.getAsBoolean(); began = System.nanoTime()) {
            assertThat(System.nanoTime()).as("still waiting for: %s", what).isLessThan(end);
            assertThat(Thread.interrupted()).withFailMessage("interrupted while waiting for: %s", what).isFalse();
            long look = Math.min(System.nanoTime() - began, LONGEST_LOOK.toNanos());
            LockSupport.parkNanos(pause + look);
            pause = Math.min(pause + FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
        }
    }

    /** Waits until the poll finds a value, and returns that value. */
    public static <T> T find(String what, Supplier<Optional<T>> poll) {
        List<T> found = new ArrayList<>();
        await(what, () -> poll.get().map(found::add).isPresent());
        return found.getFirst();
    }
}
