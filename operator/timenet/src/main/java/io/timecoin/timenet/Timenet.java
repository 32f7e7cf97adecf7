package io.timecoin.timenet;

import io.timecoin.api.text.TextLocale;
import io.timecoin.cli.CommandTree;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.local.AotTrainingRun;
import java.io.IOException;
import java.util.List;

/** The entry point of the {@code timenet} CLI. */
public final class Timenet {
    private Timenet() {}

    /** Only runs AOT training if {@code timenet.rehearsal} is set, as the launcher does after a build. */
    public static void main(String[] arguments) throws IOException {
        TextLocale.install();
        if (Boolean.getBoolean("timenet.rehearsal")) {
            AotTrainingRun.run(CliContext.ofProcess(), Timenet::run);
            System.exit(0);
        }
        System.exit(run(CliContext.ofProcess(), arguments));
    }

    /** Runs one command and returns its exit code. */
    public static int run(CliContext context, String... arguments) {
        List<String> words = CommandTree.withHelpAsOption(List.of(arguments));
        return context.terminal().execute(TimenetCommand.commandLine(context, words), TimenetCommand.HELP, words);
    }
}
