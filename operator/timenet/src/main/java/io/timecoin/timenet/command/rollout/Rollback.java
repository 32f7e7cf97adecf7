package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.platform.Platform;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code timenet rollback}, which undoes a pending change or returns a network to its previous image. */
@Command(
        name = "rollback",
        description =
                "Aborts a pending or failed rollout and returns to the stable revision. With no "
                        + "change pending, rolls back to the previous image.")
public final class Rollback extends NetworkCommand {

    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    public Rollback(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Platform platform) throws IOException, InterruptedException {
        new RolloutControl(context, platform.network(network.name()), timeout.limit()).rollBack();
        return ExitCode.OK.number();
    }
}
