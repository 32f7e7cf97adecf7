package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet promote}, which continues a rollout that is held after its canaries. */
@Command(
        name = "promote",
        description = "Continues a rollout that holds at its canaries, and waits for its end.")
public final class Promote extends RolloutCommand {

    @Mixin private final NetworkArgument named = new NetworkArgument();

    public Promote(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        network.takeArgument(named.name());
        return super.run(platform);
    }

    @Override
    Outcome await(RolloutControl control) throws IOException, InterruptedException {
        return control.promote();
    }
}
