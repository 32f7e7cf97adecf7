package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.watch.Outcome;
import java.io.IOException;
import picocli.CommandLine.Command;

/** Implements {@code timenet promote}, which continues a rollout that is held after its canaries. */
@Command(name = "promote", description = "Continues a rollout that holds at its canaries, and waits for its end.")
public final class Promote extends NamedRolloutCommand {

    public Promote(CliContext context) {
        super(context);
    }

    @Override
    Outcome await(RolloutControl control) throws IOException, InterruptedException {
        return control.promote();
    }
}
