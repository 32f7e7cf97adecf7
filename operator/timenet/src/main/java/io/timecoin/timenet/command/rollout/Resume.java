package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.watch.Outcome;
import java.io.IOException;
import picocli.CommandLine.Command;

/** Implements {@code timenet resume}, which ends a pause. */
@Command(
        name = "resume",
        description =
                "Ends a pause, without waiting for the rollout. A failed rollout stays failed, and the exit code is then 1.")
public final class Resume extends NamedRolloutCommand {

    public Resume(CliContext context) {
        super(context);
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
