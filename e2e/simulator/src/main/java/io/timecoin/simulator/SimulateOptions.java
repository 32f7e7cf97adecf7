package io.timecoin.simulator;

import io.timecoin.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Holds the simulator's command-line options.
 *
 * @param seed the seed of the first iteration; each further iteration uses the next one
 * @param scenarios the scenarios of each iteration
 * @param time the time after which no new iteration starts; zero for a single iteration
 */
record SimulateOptions(long seed, List<Scenario> scenarios, Duration time, boolean trace) {
    /** Parses the command line; empty if it is invalid. */
    static Optional<SimulateOptions> parse(List<String> arguments) {
        SimulateOptions options = new SimulateOptions(1, List.of(Scenario.values()), Duration.ZERO, false);
        Iterator<String> rest = arguments.iterator();
        try {
            while (rest.hasNext()) {
                options = options.with(rest.next(), rest);
            }
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        return Optional.of(options);
    }

    private SimulateOptions with(String name, Iterator<String> rest) {
        if (name.equals("--trace")) {
            return new SimulateOptions(seed, scenarios, time, true);
        }
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(name);
        }
        String value = rest.next();
        return switch (name) {
            case "--seed" -> new SimulateOptions(Long.parseLong(value), scenarios, time, trace);
            case "--scenario" -> new SimulateOptions(seed, List.of(named(value)), time, trace);
            case "--minutes" -> new SimulateOptions(seed, scenarios, Duration.ofMinutes(Long.parseLong(value)), trace);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static Scenario named(String name) {
        return Scenario.named(name).orElseThrow(() -> new IllegalArgumentException(name));
    }
}
