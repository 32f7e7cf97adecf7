package io.timecoin.release;

import io.timecoin.api.text.TextLocale;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.command.FailureHandler;
import picocli.CommandLine;

/** Builds a release from a checkout; the launcher runs this class for {@code timenet release}. */
public final class Release {
    private Release() {}

    public static void main(String[] arguments) {
        TextLocale.install();
        CliContext context = CliContext.ofProcess();
        System.exit(context.terminal().execute(commandLine(context), arguments));
    }

    /** Returns the command line for the given context. */
    public static CommandLine commandLine(CliContext context) {
        return new CommandLine(new ReleaseCommand(context))
                .setExpandAtFiles(false)
                .setExecutionExceptionHandler(new FailureHandler(context));
    }
}
