package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks large networks of real processes. */
@Command(
        name = "scale",
        description =
                "Starts local networks with 10-minute blocks, three of them overdue, then measures"
                        + " each idle and upgrades it. A masternode needs about 150 MB.")
final class BenchScale extends Benchmark {
    /** The smallest network that tolerates an upgrade. */
    private static final int MIN_MASTERNODES = 4;

    @Option(
            names = "--masternodes",
            split = ",",
            paramLabel = "N",
            defaultValue = "25,49,100",
            description = "Network sizes. Default: ${DEFAULT-VALUE}.")
    private List<Integer> sizes = List.of();

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "PART",
            description = "Parts to leave out: freeze, idle, upgrade.")
    private Set<ScaleRound.Part> skipped = Set.of();

    BenchScale(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        if (sizes.stream()
                .anyMatch(size -> size < MIN_MASTERNODES || size > PortBlock.MAX_MASTERNODES)) {
            throw CommandException.badInput(
                    "--masternodes takes sizes from %d to %d"
                            .formatted(MIN_MASTERNODES, PortBlock.MAX_MASTERNODES));
        }
        Set<ScaleRound.Part> parts = EnumSet.allOf(ScaleRound.Part.class);
        parts.removeAll(skipped);
        List.of(IMAGE, NEXT_IMAGE).forEach(sandbox::image);
        for (int size : sizes) {
            context.terminal().printErr(size + " masternodes");
            try {
                new ScaleRound(sandbox, size, samples).run(parts);
            } finally {
                sandbox.down();
            }
        }
    }
}
