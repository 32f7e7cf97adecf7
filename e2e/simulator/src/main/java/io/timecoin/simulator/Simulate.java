package io.timecoin.simulator;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.api.text.TextLocale;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.check.SituationCounter;
import io.timecoin.simulator.check.TracePrinter;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.scenario.Scenario;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements {@code timenet sim}, which runs scenarios with successive seeds, once or for a given time.
 *
 * <p>The options are {@code --seed N --scenario S --minutes M --trace}. Without a scenario it runs all of them in turn,
 * the largest only with the first seed. The last output line counts runs, commits and violations. Before it, generated
 * runs count the rare situations that they reached.
 */
public final class Simulate {
    private static final String USAGE =
            "usage: sim [--seed N] [--scenario S] [--minutes M] [--trace]; scenarios: "
                    + String.join(", ", Arrays.stream(Scenario.values()).map(Scenario::commandName).toList());

    /** Exit code of a run that found a violation. */
    private static final int EXIT_VIOLATION = 1;

    /** Exit code of a usage error. */
    private static final int EXIT_USAGE = 2;

    private final SimulateOptions options;
    private final PrintStream out;
    private final Map<Situation, Long> situations = new EnumMap<>(Situation.class);
    private long runs;
    private long commits;
    private long violations;

    private Simulate(SimulateOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    /** Runs the command and exits with 0, or 1 for violations, 2 for a usage error, 6 for lost output. */
    public static void main(String[] arguments) {
        TextLocale.install();
        CheckedOutput out = CheckedOutput.standardOutput();
        System.exit(out.exitCode("timenet sim", run(arguments, out), System.err));
    }

    /** Runs the command and returns its exit code. */
    public static int run(String[] arguments, PrintStream out) {
        Optional<SimulateOptions> options = SimulateOptions.parse(List.of(arguments));
        if (options.isEmpty()) {
            out.println(USAGE);
            return EXIT_USAGE;
        }
        return new Simulate(options.get(), out).run();
    }

    private int run() {
        long start = System.nanoTime();
        long seed = options.seed();
        List<Scenario> scenarios = options.scenarios();
        do {
            for (Scenario scenario : scenarios) {
                runOnce(scenario, seed);
            }
            seed++;
            scenarios = scenarios.stream().filter(scenario -> !scenario.isLarge()).toList();
        } while (!scenarios.isEmpty() && Duration.ofNanos(System.nanoTime() - start).compareTo(options.time()) < 0);
        if (options.scenarios().contains(Scenario.GENERATED)) {
            for (Situation situation : Situation.values()) {
                out.printf("%,9d  %s%n", situations.getOrDefault(situation, 0L), situation.label());
            }
        }
        out.printf("%,d runs, %,d commits, %,d violations%n", runs, commits, violations);
        return violations == 0 ? 0 : EXIT_VIOLATION;
    }

    private void runOnce(Scenario scenario, long seed) {
        SituationCounter counter = new SituationCounter();
        List<NetworkObserver> observers = new ArrayList<>();
        if (scenario == Scenario.GENERATED) {
            observers.add(counter);
        }
        if (options.trace()) {
            observers.add(new TracePrinter(out));
        }
        Simulation simulation = new Simulation(seed, observers);
        runs++;
        try {
            scenario.run(simulation);
        } catch (Violation | RuntimeException found) {
            violations++;
            out.println(describeFailure(scenario, seed, found));
            if (options.trace()) {
                found.printStackTrace(out);
            }
        }
        commits += simulation.commits();
        counter.counts().forEach((situation, count) -> situations.merge(situation, count, Long::sum));
    }

    /** Describes a failed run, with the command that reproduces it. */
    public static String describeFailure(Scenario scenario, long seed, Throwable found) {
        return "%s with seed %d: %s; repeat it with ./timenet sim --seed %d --scenario %s --trace"
                .formatted(
                        scenario.commandName(),
                        seed,
                        found instanceof Violation ? found.getMessage() : found,
                        seed,
                        scenario.commandName());
    }
}
