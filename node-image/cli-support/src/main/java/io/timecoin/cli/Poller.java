package io.timecoin.cli;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls a condition until it holds or a timeout expires. */
public final class Poller {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private Poller() {}

    /**
     * Returns as soon as the condition holds.
     *
     * @return false on timeout, or if the thread was interrupted
     */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        return until(limit, POLL_INTERVAL, condition);
    }

    /** Polls an expensive condition at the given interval. */
    public static boolean until(Duration limit, Duration interval, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            try {
                Thread.sleep(interval);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
