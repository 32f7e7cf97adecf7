package io.timecoin.tools.release;

import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.command.FailureHandler;
import picocli.CommandLine;

/** Builds a release from a checkout; the launcher runs this class for {@code timenet release}. */
public final class Release {
    private Release() {}

    public static void main(String[] arguments) {
        Machine machine = Machine.ofProcess();
        System.exit(machine.terminal().execute(commandLine(machine), arguments));
    }

    /** Returns the command line for the given context. */
    public static CommandLine commandLine(Machine machine) {
        return new CommandLine(new ReleaseCommand(machine))
                .setExecutionExceptionHandler(new FailureHandler(machine.terminal()));
    }
}
