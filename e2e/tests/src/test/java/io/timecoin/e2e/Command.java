package io.timecoin.e2e;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Other programs of this machine. */
public final class Command {
    private Command() {}

    /** Whether a program is in {@code PATH}. */
    public static boolean isThere(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** What a program says; the test fails if it does not end well. */
    public static String run(String... command) {
        return run(new ProcessBuilder(command));
    }

    /** What a program says; the test fails if it does not end well. */
    public static String run(List<String> command) {
        return run(new ProcessBuilder(command));
    }

    /** What a program says; the test fails if it does not end well. */
    public static String run(ProcessBuilder command) {
        return new RunningCommand(command).finish().succeeded().output();
    }

    /** Does all of it at the same time, and to its end though a part fails. */
    static void atOnce(List<Runnable> parts) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            parts.stream()
                    .map(part -> CompletableFuture.runAsync(part, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
