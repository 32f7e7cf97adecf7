package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.MetricTarget;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.bench.metrics.ScaleSamples;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.simulator.profile.SimulatedUpgrade;
import io.timecoin.simulator.profile.WavePhase;
import io.timecoin.simulator.profile.WaveProfile;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks large networks, real or simulated. */
@Command(
        name = "scale",
        description =
                "Starts local networks with 10-minute blocks, three of them overdue, then measures"
                        + " each idle and upgrades it. A masternode needs about 150 MB.")
final class BenchScale extends Benchmark {
    /** The image of the second upgrade. A return to the first image would skip the preflight. */
    static final String THIRD_IMAGE = IMAGE + "-third";

    private static final Duration MAX_SIMULATED_TIME = Duration.ofMinutes(5);
    private static final long SEED = 1;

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

    @Option(names = "--one-by-one", description = "Also upgrade with OneByOne, and compare.")
    private boolean oneByOne;

    @Option(names = "--simulated", description = "Only upgrade, in the simulator.")
    private boolean simulated;

    @Option(names = "--port-base", paramLabel = "PORT", description = "As for timenet up.")
    private Optional<Integer> portBase = Optional.empty();

    BenchScale(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws IOException, InterruptedException {
        checkOptions();
        for (int size : sizes) {
            context.terminal().printErr(size + " masternodes");
            ScaleSamples ofSize = new ScaleSamples(samples, size, context.terminal());
            if (simulated) {
                simulate(ofSize);
            } else {
                run(sandbox, ofSize);
            }
        }
    }

    private void checkOptions() {
        if (sizes.stream().anyMatch(size -> size < MIN_MASTERNODES || size > PortBlock.MAX_MASTERNODES)) {
            throw CommandException.badInput(
                    "--masternodes takes sizes from %d to %d".formatted(MIN_MASTERNODES, PortBlock.MAX_MASTERNODES));
        }
        if (simulated && (oneByOne || !skipped.isEmpty() || portBase.isPresent())) {
            throw CommandException.badInput(
                    "--simulated runs only the upgrade in waves: leave out --one-by-one, --skip and --port-base");
        }
        if (oneByOne && skipped.contains(ScaleRound.Part.UPGRADE)) {
            throw CommandException.badInput("--one-by-one needs the upgrade: remove it from --skip");
        }
    }

    private void run(BenchSandbox sandbox, ScaleSamples ofSize) throws IOException, InterruptedException {
        PortBlock ports = portBase.map(PortBlock::new).orElseGet(() -> PortBlock.anyFree(ofSize.masternodes()));
        Set<ScaleRound.Part> parts = EnumSet.allOf(ScaleRound.Part.class);
        parts.removeAll(skipped);
        List.of(IMAGE, NEXT_IMAGE).forEach(sandbox::image);
        if (oneByOne) {
            sandbox.image(THIRD_IMAGE);
        }
        try {
            new ScaleRound(sandbox, ofSize, ports, parts).run(oneByOne);
        } finally {
            sandbox.down();
        }
    }

    private void simulate(ScaleSamples ofSize) throws IOException, InterruptedException {
        WaveProfile profile = new WaveProfile();
        for (String line : Subprocess.runJava(context, SimulatedUpgrade.class, ofSize.masternodes(), SEED)) {
            String[] figures = line.split(" ", -1);
            profile.add(WavePhase.valueOf(figures[0]), Duration.parse(figures[1]), Duration.parse(figures[2]));
        }
        ofSize.add("simulated upgrade until its last wave has passed", profile.total());
        ofSize.add(
                "simulated upgrade without the wait for the first block",
                "s",
                MetricTarget.atMost(Samples.seconds(MAX_SIMULATED_TIME)),
                Samples.seconds(profile.withoutFirstBlock()));
        ofSize.add("simulated upgrade", profile, ofSize.masternodes());
    }
}
