package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** Base class of the commands that take samples on a {@link BenchSandbox} and print the results. */
abstract class Benchmark implements Callable<Integer> {
    static final String IMAGE = "time-node:" + Version.NUMBER;

    /** The same build under another tag, to upgrade to. */
    static final String NEXT_IMAGE = IMAGE + "-next";

    final CliContext context;
    final Samples samples = new Samples();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    Benchmark(CliContext context) {
        this.context = context;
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
    abstract void measure(BenchSandbox sandbox) throws Exception;

    boolean hasResults() {
        return !samples.results().isEmpty();
    }

    /** Prints the results so far. */
    void print(Format chosen) {
        samples.print(chosen, context.terminal());
    }

    @Override
    public final Integer call() throws Exception {
        try (BenchSandbox sandbox = BenchSandbox.of(context)) {
            measureOrKeepLogs(sandbox);
        } catch (Exception e) {
            // A late failure, such as a missed deadline at the largest size, must not lose an
            // hour's figures.
            if (hasResults()) {
                print(format);
            }
            throw e;
        }
        print(format);
        return ExitCode.OK.number();
    }

    private void measureOrKeepLogs(BenchSandbox sandbox) throws Exception {
        try {
            measure(sandbox);
        } catch (Exception e) {
            sandbox.keepLogs();
            throw e;
        }
    }

    final void announce(int round, int rounds) {
        context.terminal().printErr("round " + round + " of " + rounds);
    }
}
