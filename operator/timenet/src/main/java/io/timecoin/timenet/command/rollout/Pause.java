package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.watch.Outcome;
import java.io.IOException;
import picocli.CommandLine.Command;

/** Implements {@code timenet pause}, which holds back further waves. */
@Command(
        name = "pause",
        description = "Pauses rollouts: no further wave starts until timenet resume. Blocks and payments continue.")
public final class Pause extends NamedRolloutCommand {

    public Pause(CliContext context) {
        super(context);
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
