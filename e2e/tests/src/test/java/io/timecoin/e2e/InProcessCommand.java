package io.timecoin.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntBiFunction;

/**
 * Runs a command line program in this JVM, which saves the one to three CPU seconds of a new one. The supervisors and
 * nodes that it starts are real processes.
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
        new CommandResult(execute(out, err, arguments), err.toString(UTF_8) + out.toString(UTF_8)).succeeded();
        return out.toString(UTF_8).strip();
    }

    /** Returns standard output, whatever the exit code. */
    String uncheckedOutput(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        execute(out, new ByteArrayOutputStream(), arguments);
        return out.toString(UTF_8);
    }

    /** Starts the command on a thread of its own, with a standard input that ends when it is finished. */
    StartedCommand start(String... arguments) {
        return new Started(arguments);
    }

    private int execute(ByteArrayOutputStream out, ByteArrayOutputStream err, String[] arguments) {
        return assertTimeoutPreemptively(
                RunningCommand.TIMEOUT,
                () -> program.applyAsInt(context(InputStream.nullInputStream(), out, err), arguments),
                () -> "%s did not end. It printed:\n%s".formatted(List.of(arguments), err.toString(UTF_8)));
    }

    private CliContext context(InputStream in, OutputStream out, OutputStream err) {
        return new CliContext(
                directories,
                Path.of(Launcher.JAVA),
                Optional.of(Launcher.HOME),
                Clock.systemUTC(),
                new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, in),
                Launcher.timenetFiles());
    }

    private final class Started implements StartedCommand {
        private final List<String> arguments;
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final Pipe input;
        private final FutureTask<Integer> exitCode;
        private final Thread thread;

        Started(String[] arguments) {
            this.arguments = List.of(arguments);
            try {
                input = Pipe.open();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            CliContext context = context(Channels.newInputStream(input.source()), output, output);
            exitCode = new FutureTask<>(() -> program.applyAsInt(context, arguments));
            thread = Thread.ofPlatform().daemon().name(arguments[0]).start(exitCode);
        }

        @Override
        public boolean isAlive() {
            return !exitCode.isDone();
        }

        @Override
        public String output() {
            return output.toString(UTF_8);
        }

        @Override
        public CommandResult finish() {
            try {
                input.sink().close();
                return new CommandResult(exitCode.get(RunningCommand.TIMEOUT.toSeconds(), TimeUnit.SECONDS), output());
            } catch (TimeoutException e) {
                e.setStackTrace(thread.getStackTrace());
                throw new AssertionError("%s did not end. It printed:\n%s".formatted(this, output()), e);
            } catch (IOException | ExecutionException | InterruptedException e) {
                throw new AssertionError("%s failed. It printed:\n%s".formatted(this, output()), e);
            } finally {
                close();
            }
        }

        @Override
        public void close() {
            exitCode.cancel(true);
            try {
                input.sink().close();
                input.source().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String toString() {
            return arguments.toString();
        }
    }
}
