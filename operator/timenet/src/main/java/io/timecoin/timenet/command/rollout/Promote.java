package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.WaitCondition;
import io.timecoin.timenet.platform.NetworkClient;
import io.timecoin.timenet.platform.Platform;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;

/** Implements {@code timenet promote}, which continues a rollout that is held after its canaries. */
@Command(
        name = "promote",
        description = "Continues a rollout that holds at its canaries, and waits for its end.")
public final class Promote implements Callable<Integer> {
    private final CliContext context;
    @Mixin private final PlatformOption on = new PlatformOption();
    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    public Promote(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (Platform platform = on.open(context)) {
            NetworkClient running = platform.network(network.name());
            TimeNetworkStatus before = running.status();
            RolloutStatus rollout =
                    new HealthSummary(before)
                            .heldRollout()
                            .orElseThrow(() -> CommandException.notFound(Promotions.NOTHING_HELD));
            Set<String> told = Set.copyOf(running.events());
            running.annotate(Promotions.ANNOTATION, Promotions.valueFor(rollout));
            return new NetworkWait(context, running, WaitCondition.image(rollout.image()), told)
                    .await(timeout.limit(), ending -> ending.printChange(before));
        }
    }
}
