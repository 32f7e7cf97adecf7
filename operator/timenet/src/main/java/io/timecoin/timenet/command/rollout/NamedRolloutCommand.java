package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.option.Target;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** A rollout command that also takes the network's name as its argument. */
abstract class NamedRolloutCommand extends RolloutCommand {
    @Mixin private final NetworkArgument named = new NetworkArgument();

    NamedRolloutCommand(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        target.takeArgument(named.name());
        return super.run(target);
    }
}
