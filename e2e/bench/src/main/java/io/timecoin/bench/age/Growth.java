package io.timecoin.bench.age;

import io.timecoin.bench.metrics.Cost;
import java.util.Locale;

/** How a cost grows when the chain is ten times as long, from the slowest growth to the fastest. */
enum Growth {
    CONSTANT,
    LINEAR,
    SUPERLINEAR;

    /** Times of a shared machine vary by this factor without any cause in the program. */
    private static final double CONSTANT_FACTOR = 2;

    /** Ten times, and half as much again for noise and for the deeper levels of a larger store. */
    private static final double LINEAR_FACTOR = 15;

    /** A difference below this is a scheduling delay or a garbage collection, whatever its ratio. */
    private static final double NOISE_SECONDS = 0.05;

    /** Returns the faster one of the growths of time and of memory. */
    static Growth between(Cost small, Cost large) {
        double time = (large.seconds() - NOISE_SECONDS) / small.seconds();
        double memory = small.megabytes() > 0 ? large.megabytes() / small.megabytes() : 1;
        double factor = Math.max(time, memory);
        if (factor <= CONSTANT_FACTOR) {
            return CONSTANT;
        }
        return factor <= LINEAR_FACTOR ? LINEAR : SUPERLINEAR;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
