package io.timecoin.operator.controller.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition. */
final class Polling {
    /**
     * Many times longer than a rollout on a busy machine, but shorter than JUnit's timeout, whose message is less
     * helpful.
     */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    private Polling() {}

    /** The first value that an attempt returns. A failure names what was awaited, and the state at that time. */
    static <T> T until(String what, Supplier<Optional<T>> attempt, Supplier<?> state) {
        Instant end = Instant.now().plus(LIMIT);
        Optional<T> result = attempt.get();
        while (result.isEmpty()) {
            // JUnit interrupts a test that timed out, and pause() no longer pauses then.
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting for: " + what);
            }
            if (Instant.now().isAfter(end)) {
                throw new AssertionError("not " + what + " in time: " + state.get());
            }
            pause();
            result = attempt.get();
        }
        return result.get();
    }

    static void untilTrue(String what, BooleanSupplier condition, Supplier<?> state) {
        until(what, () -> Optional.of(condition.getAsBoolean()).filter(met -> met), state);
    }

    static void pause() {
        LockSupport.parkNanos(INTERVAL.toNanos());
    }
}
