package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the finality of payments while a full block is decided. */
@Command(
        name = "full-block",
        description =
                "Measures finality at 20 payments a second while four masternodes decide a 4 MB"
                        + " block, and prints medians. A round takes about four block intervals.")
final class BenchFullBlock extends Benchmark {
    /** The shortest interval at which a block may have its full size from the start. */
    private static final int MIN_INTERVAL_SECONDS = 32;

    @Mixin private final RoundsOption rounds = new RoundsOption();

    @Option(
            names = "--interval",
            paramLabel = "SECONDS",
            description = "Block interval, within which the mempool must be filled. Default:" + " ${DEFAULT-VALUE}.")
    private int intervalSeconds = 60;

    BenchFullBlock(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        int count = rounds.count();
        if (intervalSeconds < MIN_INTERVAL_SECONDS) {
            throw CommandException.badInput(
                    "--interval must be %d or more: shorter intervals have smaller blocks"
                            .formatted(MIN_INTERVAL_SECONDS));
        }
        sandbox.image(IMAGE);
        for (int i = 1; i <= count; i++) {
            announce(i, count);
            new FullBlockRound(sandbox, Duration.ofSeconds(intervalSeconds), samples).run();
        }
    }
}
