package io.timecoin.e2e;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Runs external programs. */
public final class Command {
    private Command() {}

    /** Whether a program is in {@code PATH}. */
    public static boolean isThere(String program) {
        return find(program).isPresent();
    }

    /** Looks a program up in {@code PATH}. */
    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the program's output. Fails the test unless the exit code is 0. */
    public static String run(String... command) {
        return run(new ProcessBuilder(command));
    }

    /** Returns the program's output. Fails the test unless the exit code is 0. */
    public static String run(List<String> command) {
        return run(new ProcessBuilder(command));
    }

    /** Returns the program's output. Fails the test unless the exit code is 0. */
    public static String run(ProcessBuilder command) {
        return new RunningCommand(command).finish().succeeded().output();
    }

    /** Runs the tasks concurrently and waits for all of them, even if one fails. */
    static void atOnce(List<Runnable> parts) {
        // Builds in class initializers would pin the carriers of virtual threads.
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            parts.stream()
                    .map(part -> CompletableFuture.runAsync(part, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
