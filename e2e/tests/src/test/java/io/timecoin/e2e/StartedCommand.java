package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

/** A command that runs beside the test, as a process or in this JVM. */
public interface StartedCommand extends AutoCloseable {
    boolean isAlive();

    /** What it has printed so far, on standard output and error. */
    String output();

    /** Closes standard input and waits for the end. A command that hangs fails the test with its stack traces. */
    CommandResult finish();

    /** Stops the command if it still runs. */
    @Override
    void close();

    /** Waits for a line that starts with the prefix, and fails if the command ends without one. */
    default String awaitLine(String prefix) {
        Eventually.await(
                "\"%s\" from %s".formatted(prefix, this), () -> !isAlive() || lines(prefix).findAny().isPresent());
        List<String> found = lines(prefix).toList();
        assertThat(found).as("lines with \"%s\" in:\n%s", prefix, output()).isNotEmpty();
        return found.getFirst();
    }

    private Stream<String> lines(String prefix) {
        String output = output();
        return output.substring(0, output.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(prefix));
    }
}
