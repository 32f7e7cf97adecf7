package io.timecoin.timenet.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.machine.Machine;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures whether cost grows faster than the work. */
@Command(
        name = "growth",
        description =
                "Measures what one piece of work costs with more payments in the pool, coins in the store, blocks in the chain and masternodes in the network; prints medians. Some minutes a round.")
final class BenchGrowth implements Callable<Integer> {
    private final Machine machine;

    @Option(names = "--rounds", description = "How many times. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    BenchGrowth(Machine machine) {
        this.machine = machine;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1) {
            throw CommandException.badInput("--rounds must be 1 or more");
        }
        Samples samples = new Samples();
        for (int i = 1; i <= rounds; i++) {
            machine.terminal().say("round " + i + " of " + rounds);
            run("io.timecoin.node.simulation.NetworkGrowth", i, samples);
            run("io.timecoin.node.bench.StoreGrowth", i, samples);
        }
        samples.print(format, machine.terminal());
        return ExitCode.OK.number();
    }

    /** Each line of the program is microseconds, and what they are of. */
    private void run(String program, int seed, Samples samples)
            throws IOException, InterruptedException {
        for (String line : TestProgram.run(TestProgram.command(machine, program, seed))) {
            String[] figure = line.split(" ", 2);
            samples.add(new Measure(figure[1], "µs", Aim.none()), Double.parseDouble(figure[0]));
        }
    }
}
