package io.timecoin.timenet.command.rollout;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Format;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.NetworkCommand;
import io.timecoin.timenet.command.option.Target;
import io.timecoin.timenet.command.option.TimeoutOption;
import io.timecoin.timenet.command.watch.NetworkWait;
import io.timecoin.timenet.command.watch.Outcome;
import io.timecoin.timenet.platform.NetworkClient;
import java.io.IOException;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of the commands that wait for a rollout. With {@code -o json}, standard output has only the result. */
abstract class RolloutCommand extends NetworkCommand {
    @Mixin private final TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"-o", "--output"},
            description = "text, or json for the result; progress then goes to standard error.")
    Format format = Format.TEXT;

    RolloutCommand(CliContext context) {
        super(context);
    }

    /** Makes the change, if any, and waits. Returns and throws as the methods of {@link RolloutControl} do. */
    abstract Outcome await(RolloutControl control) throws IOException, InterruptedException;

    /** Returns the {@code result} in the JSON of a command that has done its job. */
    String resultOfSuccess() {
        return "Complete";
    }

    /** Whether the command only waits. */
    boolean isReadOnly() {
        return false;
    }

    /** Returns the exit code for a rollout that is held. */
    int exitCodeOfHold() {
        return ExitCode.OK.number();
    }

    @Override
    protected int run(Target target) throws IOException, InterruptedException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        NetworkClient running = isReadOnly() ? target.network() : target.networkToChange();
        CliContext progress = NetworkWait.progressContext(context, format);
        Outcome outcome;
        try {
            outcome = await(new RolloutControl(progress, running, timeout.limit()));
        } catch (CommandException failure) {
            // A refusal may rest on the status. A wait that times out names the cause itself.
            if (failure.exitCode() == ExitCode.FAILED || failure.exitCode() == ExitCode.NOT_FOUND) {
                running.noteIfStale(context.terminal());
            }
            printJson(() -> RolloutResult.of(running.name(), failure, statusAfter(failure, running)));
            throw failure;
        }
        printJson(() -> RolloutResult.of(running.name(), outcome, resultOfSuccess(), running.status()));
        return outcome instanceof Outcome.Held ? exitCodeOfHold() : ExitCode.OK.number();
    }

    /** A network that is gone has no status to read. */
    private static TimeNetworkStatus statusAfter(CommandException failure, NetworkClient running) {
        return failure.exitCode() == ExitCode.NOT_FOUND
                ? TimeNetworkStatus.builder().build()
                : running.effectiveStatus();
    }

    private void printJson(Supplier<RolloutResult> result) {
        if (format == Format.JSON) {
            context.terminal().print(StateFiles.toJson(result.get()));
        }
    }
}
