package io.timecoin.bench.harness;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.image.Distribution;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs the parts of a benchmark that need their own process. */
public final class Subprocess {
    /** A killed process may first have to finish a write to a slow disk. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    private Subprocess() {}

    /** Runs a main class of this module in a separate JVM; see {@link #run}. */
    public static List<String> runJava(CliContext context, Class<?> program, Object... arguments)
            throws IOException, InterruptedException {
        Stream<String> java =
                Stream.of(
                        context.java().toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx3g",
                        // The options with which the launcher runs the simulator.
                        "-XX:+UseCompactObjectHeaders",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+UseTransparentHugePages",
                        "-Xlog:pagesize=off",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.library.path=" + context.requireCheckout().resolve(Distribution.NATIVES),
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName());
        return run(Stream.concat(java, Stream.of(arguments).map(Object::toString)).toList());
    }

    /**
     * Runs a command to completion.
     *
     * @return its output lines
     * @throws CommandException if it fails; its own stderr gives the reason
     */
    public static List<String> run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = process.inputReader()) {
            List<String> lines = output.lines().toList();
            if (process.waitFor() != 0) {
                throw CommandException.failed("benchmark aborted: command failed: " + String.join(" ", command));
            }
            return lines;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Asks the processes to end and waits for that, but kills those that outlast the grace period. */
    static void stop(List<ProcessHandle> processes, Duration grace) {
        BooleanSupplier ended = () -> processes.stream().noneMatch(ProcessHandle::isAlive);
        processes.forEach(ProcessHandle::destroy);
        if (!Poller.until(grace, ended)) {
            processes.forEach(ProcessHandle::destroyForcibly);
            Poller.until(KILL_TIMEOUT, ended);
        }
    }
}
