package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet pause}, which holds back further waves. */
@Command(
        name = "pause",
        description =
                "Pauses rollouts: no further wave starts until timenet resume. Blocks and payments continue.")
public final class Pause extends RolloutCommand {

    @Mixin private final NetworkArgument named = new NetworkArgument();

    public Pause(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        network.takeArgument(named.name());
        return super.run(platform);
    }

    @Override
    Outcome await(RolloutControl control) throws IOException {
        new PauseControl(control.context().terminal(), control.network(), control.limit()).pause();
        return new Outcome.Done();
    }

    @Override
    String resultOfSuccess() {
        return "Paused";
    }
}
