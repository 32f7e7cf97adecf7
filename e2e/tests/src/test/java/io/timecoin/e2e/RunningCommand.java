package io.timecoin.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A child process. Its output goes to a file: a blocked read of a pipe could be neither timed out nor interrupted. */
public final class RunningCommand implements StartedCommand {
    /** Far more than any command takes on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final Duration THREAD_DUMP_TIMEOUT = Duration.ofMinutes(1);

    private final List<String> command;
    private final Path log;
    private final Process process;

    /** Starts the command. */
    public RunningCommand(ProcessBuilder builder) {
        command = List.copyOf(builder.command());
        try {
            log = Files.createTempFile("command-", ".log");
            process = builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGTERM and waits for the exit. */
    public CommandResult terminate() {
        process.destroy();
        return finish();
    }

    /** Closes standard input and waits for the exit. A command that hangs is killed, and fails with a thread dump. */
    @Override
    public CommandResult finish() {
        return finish(TIMEOUT);
    }

    CommandResult finish(Duration timeout) {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(timeout)) {
                throw new AssertionError(
                        "%s did not end within %d s. It printed:\n%s\n%s"
                                .formatted(command, timeout.toSeconds(), output(), threadDumps()));
            }
            return new CommandResult(process.exitValue(), output());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            // The test's timeout. The flag stays cleared, because its cleanup runs commands too.
            throw new IllegalStateException(
                    "interrupted while waiting for %s. It printed:\n%s".formatted(command, output()), e);
        } finally {
            close();
        }
    }

    @Override
    public String output() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<ProcessHandle> processTree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }

    private String threadDumps() throws IOException, InterruptedException {
        StringBuilder dumps = new StringBuilder();
        for (ProcessHandle member : processTree()) {
            if (member.info().command().orElse("").endsWith("/java")) {
                dumps.append(threadDump(member.pid()));
            }
        }
        return dumps.toString();
    }

    /** Unlike {@code Thread.print}, this dump includes virtual threads. */
    private static String threadDump(long pid) throws IOException, InterruptedException {
        Path dump = Files.createTempFile("threads-", ".txt");
        Process jcmd =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                                Long.toString(pid),
                                "Thread.dump_to_file",
                                "-overwrite",
                                dump.toString())
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.appendTo(dump.toFile()))
                        .start();
        try {
            jcmd.waitFor(THREAD_DUMP_TIMEOUT);
            return "Threads of process %d:\n%s".formatted(pid, Files.readString(dump));
        } finally {
            jcmd.destroyForcibly();
            Files.delete(dump);
        }
    }

    @Override
    public String toString() {
        return command.toString();
    }

    /** Kills the command and its children if it still runs. */
    @Override
    public void close() {
        if (isAlive()) {
            processTree().forEach(ProcessHandle::destroyForcibly);
        }
        try {
            Files.deleteIfExists(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
