package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.operator.rollout.text.PauseText;
import io.timecoin.timenet.command.option.NetworkArgument;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.platform.NetworkClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet history}, which lists a network's rollouts. */
@Command(name = "history", description = "Lists a network's rollouts and their outcomes, the oldest first.")
public final class ShowHistory extends NetworkCommand {

    @Mixin private final NetworkArgument named = new NetworkArgument();

    @Option(
            names = {"-o", "--output"},
            description = "text or json.")
    private Format format = Format.TEXT;

    public ShowHistory(CliContext context) {
        super(context);
    }

    @Override
    protected int run(Target target) {
        target.takeArgument(named.name());
        NetworkClient shown = target.network();
        RolloutHistory history =
                RolloutHistory.of(shown.name(), shown.isPaused(), shown.status(), context.clock().instant());
        shown.noteIfStale(context.terminal());
        switch (format) {
            case TEXT -> print(history);
            case JSON -> context.terminal().print(StateFiles.toJson(history));
        }
        return ExitCode.OK.number();
    }

    private void print(RolloutHistory history) {
        if (history.rollouts().isEmpty()) {
            context.terminal().printErr("no rollout of " + history.network() + " is recorded");
        } else {
            history.table().print(context.terminal());
        }
        if (history.paused()) {
            context.terminal().printErr(PauseText.NOTICE);
        }
    }
}
