package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.BenchMetric;
import io.timecoin.cli.context.CliContext;
import io.timecoin.simulator.NetworkGrowth;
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

    BenchGrowth(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        for (int i = 1; i <= rounds.count(); i++) {
            announce(i, rounds.count());
            run(NetworkGrowth.class, i);
            run(StoreGrowth.class, i);
        }
    }

    /** Runs a program whose output lines each hold a number of microseconds and a label. */
    private void run(Class<?> program, int seed) throws IOException, InterruptedException {
        for (String line : Subprocess.runJava(context, program, seed)) {
            String[] figure = line.split(" ", 2);
            samples.add(new BenchMetric(figure[1], "µs"), Double.parseDouble(figure[0]));
        }
    }
}
