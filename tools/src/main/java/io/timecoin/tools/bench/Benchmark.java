package io.timecoin.tools.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Version;
import io.timecoin.cli.machine.Machine;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** Base class of the commands that take samples on a {@link SeparateMachine} and print the results. */
abstract class Benchmark implements Callable<Integer> {
    static final String IMAGE = "time-node:" + Version.NUMBER;

    /** The same build under another tag, to upgrade to. */
    static final String NEXT_IMAGE = IMAGE + "-next";

    final Machine machine;
    final Samples samples = new Samples();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    Benchmark(Machine machine) {
        this.machine = machine;
    }

    /** The option of benchmarks that run several rounds. */
    static final class RoundsOption {
        @Option(names = "--rounds", description = "Number of rounds. Default: ${DEFAULT-VALUE}.")
        private int rounds = 5;

        int count() {
            if (rounds < 1) {
                throw CommandException.badInput("--rounds must be 1 or more");
            }
            return rounds;
        }
    }

    /** Checks the options first, then takes the samples. */
    abstract void measure(SeparateMachine apart) throws Exception;

    @Override
    public final Integer call() throws Exception {
        try (SeparateMachine apart = SeparateMachine.of(machine)) {
            measure(apart);
        }
        samples.print(format, machine.terminal());
        return ExitCode.OK.number();
    }

    final void announce(int round, int rounds) {
        machine.terminal().say("round " + round + " of " + rounds);
    }
}
