package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet resume}, which ends a pause. */
@Command(
        name = "resume",
        description =
                "Ends a pause, without waiting for the rollout. A failed rollout stays failed, and the exit code is then 1.")
public final class Resume extends RolloutCommand {

    @Mixin private final NetworkArgument named = new NetworkArgument();

    public Resume(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        network.takeArgument(named.name());
        return super.run(platform);
    }

    @Override
    Outcome await(RolloutControl control) throws IOException {
        new PauseControl(control.context().terminal(), control.network(), control.limit()).resume();
        return new Outcome.Done();
    }

    @Override
    String resultOfSuccess() {
        return "Resumed";
    }
}
