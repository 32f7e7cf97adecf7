package io.timecoin.bench;

import io.timecoin.bench.age.AgeMeasure;
import io.timecoin.bench.age.AgeReport;
import io.timecoin.bench.age.AgeStep;
import io.timecoin.bench.age.AgedChain;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.image.Image;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks how costs grow with the length of the chain. */
@Command(
        name = "age",
        description =
                "Forges a chain of empty blocks with their rewards, at a tenth of the length and at the full"
                        + " length. Measures a start, a sync, the data commands, a wallet and the explorer on"
                        + " both, and says whether each cost is constant or linear as it should be.")
final class BenchAge extends Benchmark {
    private static final int FRACTION = 10;

    /** The shorter chain then has a page of blocks in the explorer. */
    private static final int MIN_BLOCKS = 200;

    /** With extra blocks, the shorter chain then has a reward coin for each payment. */
    private static final int MIN_EXTRA_BLOCKS = 1_200;

    /** Takes a few gigabytes of disk with its copies, and most of an hour. */
    private static final int MAX_BLOCKS = 1_000_000;

    @Option(
            names = "--blocks",
            description =
                    "Blocks of the longer chain. Each scheduled one has four reward coins. Default: ${DEFAULT-VALUE}.")
    private int blocks = 100_000;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "STEP",
            description = "Any of ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<AgeStep> steps = EnumSet.allOf(AgeStep.class);

    @Option(
            names = "--extra",
            description =
                    "Forge slots of ten minutes that are full of extra blocks, which pay no rewards, instead of slots of 2 s.")
    private boolean extra;

    private final Map<AgeMeasure, Cost> small = new EnumMap<>(AgeMeasure.class);
    private final Map<AgeMeasure, Cost> large = new EnumMap<>(AgeMeasure.class);

    BenchAge(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        int least = extra ? MIN_EXTRA_BLOCKS : MIN_BLOCKS;
        if (blocks < least || blocks > MAX_BLOCKS) {
            throw CommandException.badInput("--blocks must be from %d to %d".formatted(least, MAX_BLOCKS));
        }
        Image image = sandbox.image(IMAGE);
        new AgedChain(sandbox, image, blocks / FRACTION, pace(), steps, small).measure();
        new AgedChain(sandbox, image, blocks, pace(), steps, large).measure();
    }

    private ForgedPace pace() {
        return extra ? ForgedPace.EXTRA : ForgedPace.SCHEDULED;
    }

    @Override
    boolean hasResults() {
        return !large.isEmpty();
    }

    @Override
    void print(Format format) {
        AgeReport report = AgeReport.of(blocks / FRACTION, small, blocks, large);
        switch (format) {
            case TEXT -> report.lines(pace()).forEach(context.terminal()::print);
            case JSON -> context.terminal().print(StateFiles.toJson(report));
        }
    }
}
