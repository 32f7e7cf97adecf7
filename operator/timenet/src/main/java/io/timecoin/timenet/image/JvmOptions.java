package io.timecoin.timenet.image;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.StateFiles;
import java.nio.file.Path;
import java.util.List;

/** Reads a JVM options file: one flag per line, with {@code #} starting a comment line. */
public final class JvmOptions {
    private JvmOptions() {}

    /**
     * Returns the flags in a file.
     *
     * @throws CommandException if the file does not exist
     */
    public static List<String> read(Path file) {
        return StateFiles.readText(file)
                .orElseThrow(() -> CommandException.failed("there is no " + file))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
