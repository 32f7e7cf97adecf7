package io.timecoin.tools.release;

import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.command.FailureHandler;
import picocli.CommandLine;

/** Makes a release of a checkout; its launcher starts this as {@code timenet release}. */
public final class Release {
    private Release() {}

    public static void main(String[] arguments) {
        Machine machine = Machine.ofProcess();
        System.exit(machine.terminal().execute(commandLine(machine), arguments));
    }

    /** The command, working with this machine. */
    public static CommandLine commandLine(Machine machine) {
        return new CommandLine(new ReleaseCommand(machine))
                .setExecutionExceptionHandler(new FailureHandler(machine.terminal()));
    }
}
