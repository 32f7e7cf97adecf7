package io.timecoin.timenet;

import io.timecoin.cli.machine.Machine;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.local.Rehearsal;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

/** The entry point of the {@code timenet} CLI. */
public final class Timenet {
    private Timenet() {}

    /** Only runs AOT training if {@code timenet.rehearsal} is set, as the launcher does after a build. */
    public static void main(String[] arguments) throws IOException {
        if (Boolean.getBoolean("timenet.rehearsal")) {
            Rehearsal.run(Machine.ofProcess(), Timenet::run);
            System.exit(0);
        }
        System.exit(run(Machine.ofProcess(), arguments));
    }

    /** Runs one command and returns its exit code. */
    public static int run(Machine machine, String... arguments) {
        return machine.terminal()
                .execute(TimenetCommand.commandLine(machine, List.of(arguments)), arguments);
    }

    /** Builds the complete command tree for the given context. */
    public static CommandLine commandLine(Machine machine) {
        return TimenetCommand.commandLine(machine);
    }
}
