package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet promote}, which continues a rollout that is held after its canaries. */
@Command(
        name = "promote",
        description = "Continues a rollout that holds at its canaries, and waits for its end.")
public final class Promote extends NetworkCommand {

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    public Promote(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        new RolloutControl(context, platform.network(network.name()), timeout.limit()).promote();
        return ExitCode.OK.number();
    }
}
