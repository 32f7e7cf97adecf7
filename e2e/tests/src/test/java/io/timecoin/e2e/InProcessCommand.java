package io.timecoin.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * Runs a command line program in this JVM, which saves the one to three CPU seconds of a new one. The supervisors and nodes that it
 * starts are real processes.
 *
 * @param program returns the exit code for a context and arguments
 */
record InProcessCommand(ToIntBiFunction<CliContext, String[]> program, Directories directories) {
    /** Returns the exit code, and standard output and error together. */
    CommandResult run(String... arguments) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        return new CommandResult(execute(both, both, arguments), both.toString(UTF_8));
    }

    /** Returns standard output. Fails the test unless the exit code is 0. */
    String output(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        new CommandResult(execute(out, err, arguments), err.toString(UTF_8) + out.toString(UTF_8))
                .succeeded();
        return out.toString(UTF_8).strip();
    }

    /** Returns standard output, whatever the exit code. */
    String uncheckedOutput(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        execute(out, new ByteArrayOutputStream(), arguments);
        return out.toString(UTF_8);
    }

    private int execute(ByteArrayOutputStream out, ByteArrayOutputStream err, String[] arguments) {
        CliContext context =
                new CliContext(
                        directories,
                        Path.of(Launcher.JAVA),
                        Optional.of(Launcher.HOME),
                        Clock.systemUTC(),
                        new Terminal(
                                new PrintStream(out, true, UTF_8),
                                new PrintStream(err, true, UTF_8),
                                false),
                        Launcher.timenetFiles());
        return assertTimeoutPreemptively(
                RunningCommand.TIMEOUT,
                () -> program.applyAsInt(context, arguments),
                () ->
                        "%s did not end. It printed:\n%s"
                                .formatted(List.of(arguments), err.toString(UTF_8)));
    }
}
