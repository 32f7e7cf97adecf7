package io.timecoin.e2e.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.timecoin.bench.BenchCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.docs.ManualCommands;
import io.timecoin.docs.ManualCommands.Written;
import io.timecoin.timecli.TimeCliCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;

/** The programs accept every command in the manual. */
class ManualCommandsTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** Matches the launcher's checks for the commands that it handles itself. */
    private static final Pattern OF_THE_LAUNCHER = Pattern.compile("\"\\$\\{1:-}\" = (\\w+)");

    private final CliContext context = CliContext.ofProcess();

    @Test
    void commandsOfTimenetAreTaken() throws IOException {
        List<String> others =
                OF_THE_LAUNCHER
                        .matcher(Files.readString(PROJECT.resolve("timenet")))
                        .results()
                        .map(found -> found.group(1))
                        .toList();
        List<Written> commands =
                ManualCommands.of(PROJECT, "timenet").stream()
                        .filter(command -> !others.contains(command.words().getFirst()))
                        .toList();

        assertThat(commands).hasSizeGreaterThan(20);
        CommandLine program = BenchCommand.timenetWithBenchmarks(context);
        commands.forEach(command -> assertTaken(program, command));
    }

    @Test
    void commandsOfTimeCliAreTaken() throws IOException {
        List<Written> commands = ManualCommands.of(PROJECT, "time-cli");

        assertThat(commands).hasSizeGreaterThan(15);
        CommandLine program = TimeCliCommand.commandLine(context);
        commands.forEach(command -> assertTaken(program, command));
    }

    private static void assertTaken(CommandLine program, Written command) {
        assertThatCode(() -> parse(program, command)).as("%s", command).doesNotThrowAnyException();
    }

    private static void parse(CommandLine program, Written command) {
        try {
            program.parseArgs(command.words().toArray(String[]::new));
        } catch (MissingParameterException e) {
            if (command.isWhole()) {
                throw e;
            }
        }
    }
}
