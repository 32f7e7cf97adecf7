package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.RolloutBenchMetrics;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares parallel rollouts with one-by-one rollouts. On a cluster, it also measures the operator's resource use. */
@Command(
        name = "rollout",
        description = {
            "Upgrades a network of 4, then a larger one in waves and one by one. On a "
                    + "cluster, also measures the operator's idle cost and startup. Removes "
                    + "everything afterwards. Takes about seven minutes.",
            "API write counts exclude Lease renewals. Height updates, written every ten "
                    + "seconds, are counted separately."
        })
final class BenchRollout extends Benchmark {
    /** The smallest network that allows a wave of two. */
    private static final int MIN_MASTERNODES = 6;

    private static final int MAX_MASTERNODES = 30;

    @Mixin private final PlatformOption on = new PlatformOption();

    @Option(
            names = "--masternodes",
            paramLabel = "N",
            description = "Size of the larger network, 6 to 30. Default: ${DEFAULT-VALUE}.")
    private int masternodes = MIN_MASTERNODES;

    BenchRollout(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox separate) throws IOException, InterruptedException {
        if (masternodes < MIN_MASTERNODES || masternodes > MAX_MASTERNODES) {
            throw CommandException.badInput(
                    "--masternodes must be %d to %d".formatted(MIN_MASTERNODES, MAX_MASTERNODES));
        }
        CliContext apart = contextFor(separate);
        Path folder = separate.folder();
        try (Platform platform = on.open(apart)) {
            BenchNetwork four = new BenchNetwork(apart, on, platform, folder, 4);
            context.terminal().printErr("a network of 4: start and upgrade");
            four.measureStartAndUpgrade(samples);
            if (platform instanceof KubernetesPlatform cluster) {
                context.terminal().printErr("the operator: one idle minute, then a replica restart");
                new OperatorBench(cluster.operator(), on.kind(), samples).measure();
            }
            four.takeDown();
            context.terminal().printErr("a network of " + masternodes + ": upgrades in waves and one by one");
            BenchNetwork larger = new BenchNetwork(apart, on, platform, folder, masternodes);
            larger.compare(samples);
            larger.takeDown();
        }
        samples.addAll(RolloutBenchMetrics.PLANNER, PlannerBench.millis());
    }

    /** Uses separate directories for a local network, and the user's own cluster and images otherwise. */
    private CliContext contextFor(BenchSandbox sandbox) {
        return switch (on.kind()) {
            case LOCAL -> sandbox.context();
            case KIND, CURRENT, SOURCE -> context.with(sandbox.context().terminal());
        };
    }
}
