package io.timecoin.tools.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.command.PlaceOption;
import io.timecoin.timenet.kubernetes.ClusterPlace;
import io.timecoin.timenet.place.Place;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks rollouts in waves against one by one, and the operator when running on a cluster. */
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
    private static final int FEWEST = 6;

    private static final int MOST = 30;

    @Mixin private final PlaceOption on = new PlaceOption();

    @Option(
            names = "--masternodes",
            paramLabel = "N",
            description = "Size of the larger network, 6 to 30. Default: ${DEFAULT-VALUE}.")
    private int masternodes = FEWEST;

    BenchRollout(Machine machine) {
        super(machine);
    }

    @Override
    void measure(SeparateMachine separate) throws IOException, InterruptedException {
        if (masternodes < FEWEST || masternodes > MOST) {
            throw CommandException.badInput(
                    "--masternodes must be %d to %d".formatted(FEWEST, MOST));
        }
        Machine apart = commandsOf(separate);
        Path folder = separate.folder();
        try (Place place = on.open(apart)) {
            BenchNetwork four = new BenchNetwork(apart, on, place, folder, 4);
            machine.terminal().say("a network of 4: start and upgrade");
            four.measureAlone(samples);
            if (place instanceof ClusterPlace cluster) {
                machine.terminal().say("the operator: one idle minute, then a replica restart");
                new OperatorBench(cluster.operator(), on.kind(), samples).measure();
            }
            four.takeDown();
            machine.terminal()
                    .say("a network of " + masternodes + ": upgrades in waves and one by one");
            BenchNetwork larger = new BenchNetwork(apart, on, place, folder, masternodes);
            larger.compare(samples);
            larger.takeDown();
        }
        samples.addAll(RolloutMeasures.PLANNER, PlannerBench.millis());
    }

    /** Uses separate directories for a local network, and the user's own cluster and images otherwise. */
    private Machine commandsOf(SeparateMachine apart) {
        return switch (on.kind()) {
            case LOCAL -> apart.machine();
            case KIND, CURRENT, SOURCE ->
                    new Machine(
                            machine.directories(),
                            machine.java(),
                            machine.checkout(),
                            machine.clock(),
                            apart.machine().terminal());
        };
    }
}
