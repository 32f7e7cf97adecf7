package io.timecoin.node.simulation;

import java.util.function.LongConsumer;

/** Runs a simulation with successive seeds, and reports how to repeat a failure. */
public final class Seeds {
    private Seeds() {}

    /** Runs this many seeds, unless {@code simulation.seeds} sets their number or {@code simulation.seed} picks one. */
    public static void forEach(int seeds, LongConsumer run) {
        forEach("simulation.seeds", seeds, run);
    }

    /** The same, with another system property for the number of seeds. */
    public static void forEach(String property, int seeds, LongConsumer run) {
        Long single = Long.getLong("simulation.seed");
        if (single != null) {
            run.accept(single);
            return;
        }
        int count = Integer.getInteger(property, seeds);
        for (long seed = 0; seed < count; seed++) {
            try {
                run.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed %d: %s; repeat it with -Dsimulation.seed=%d".formatted(seed, e.getMessage(), seed), e);
            }
        }
    }

    /**
     * Returns the first violation that a planted defect causes, and fails if none of the seeds finds one.
     *
     * @param hint the seed that found it last time; the search starts there and wraps around, so a stale hint only
     *     costs time
     */
    public static Violation firstViolation(int seeds, int hint, LongConsumer run) {
        for (long tried = 0; tried < seeds; tried++) {
            long seed = (hint + tried) % seeds;
            try {
                run.accept(seed);
            } catch (Violation found) {
                if (seed != hint) {
                    System.out.printf("found with seed %d, not with the hint %d%n", seed, hint);
                }
                return found;
            }
        }
        throw new AssertionError("no violation in " + seeds + " seeds");
    }
}
