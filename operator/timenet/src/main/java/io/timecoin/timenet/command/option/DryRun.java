package io.timecoin.timenet.command.option;

import io.timecoin.cli.Terminal;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** A dry run takes the command line that it previews, including options that only the change itself uses. */
public final class DryRun {
    private DryRun() {}

    /** Names those of these options that were given, so that nobody takes them for checked. */
    public static void noteUnused(Terminal terminal, CommandSpec command, String... options) {
        List<String> given =
                Stream.of(options).filter(command.commandLine().getParseResult()::hasMatchedOption).toList();
        if (!given.isEmpty()) {
            terminal.printErr("--dry-run neither uses nor checks " + String.join(", ", given));
        }
    }
}
