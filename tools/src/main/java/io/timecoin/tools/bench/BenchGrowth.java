package io.timecoin.tools.bench;

import io.timecoin.cli.machine.Machine;
import io.timecoin.tools.simulation.NetworkGrowth;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Benchmarks whether cost grows faster than the workload. */
@Command(
        name = "growth",
        description =
                "Measures how unit cost scales with mempool size, UTXO count, chain length and masternode count, and prints medians. A round takes a few minutes.")
final class BenchGrowth extends Benchmark {

    @Mixin private final RoundsOption rounds = new RoundsOption();

    BenchGrowth(Machine machine) {
        super(machine);
    }

    @Override
    void measure(SeparateMachine apart) throws IOException, InterruptedException {
        for (int i = 1; i <= rounds.count(); i++) {
            announce(i, rounds.count());
            run(NetworkGrowth.class, i);
            run(StoreGrowth.class, i);
        }
    }

    /** Runs a program whose output lines each hold a number of microseconds and a label. */
    private void run(Class<?> program, int seed) throws IOException, InterruptedException {
        for (String line : ChildProgram.run(ChildProgram.command(machine, program, seed))) {
            String[] figure = line.split(" ", 2);
            samples.add(new Measure(figure[1], "µs", Aim.none()), Double.parseDouble(figure[0]));
        }
    }
}
