package io.timecoin.bench;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.UpgradeSteps;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.kubernetes.KubernetesPlatform;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The part of {@code e2e/bench/kubernetes/upgrade} that upgrades the network and divides the time into steps. */
@Command(name = "upgrade", hidden = true, description = "Times the steps of upgrades on a cluster.")
final class BenchUpgrade extends Benchmark {
    @Mixin private final PlatformOption on = new PlatformOption();

    @Parameters(index = "0", paramLabel = "NETWORK", description = "A running network.")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "IMAGE", description = "The image of each upgrade.")
    private List<String> images = List.of();

    BenchUpgrade(CliContext context) {
        super(context);
    }

    @Override
    void measure(BenchSandbox sandbox) throws Exception {
        try (Platform platform = on.open(context)) {
            if (!(platform instanceof KubernetesPlatform cluster)) {
                throw CommandException.badInput("this benchmark needs a cluster: add --on kind or --on source");
            }
            TimeNetwork network = cluster.network(Optional.of(name)).desired();
            Duration stableFor = network.getSpec().rollout().gates().handshakes().stableFor().duration();
            for (String image : images) {
                try (UpgradeRecorder recorder = new UpgradeRecorder(cluster.client(), network, context.clock())) {
                    upgrade(image);
                    UpgradeSteps.of(recorder.finish(), stableFor).addTo(samples);
                }
            }
        }
    }

    /** Prints the event with the duration and the missed slots. */
    private void upgrade(String image) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(context.requireCheckout().resolve("timenet").toString());
        command.addAll(List.of("upgrade", "-n", name, "--image", image));
        command.addAll(on.arguments());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            output.forEach(context.terminal()::printErr);
            throw CommandException.failed("benchmark aborted: the upgrade to " + image + " failed");
        }
        output.stream().filter(line -> line.contains("RolloutComplete")).forEach(context.terminal()::printErr);
    }
}
