package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.timecoin.docs.ManualCommands;
import io.timecoin.docs.ManualCommands.Written;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.MissingParameterException;

/** Every node command in the manual exists. */
class NodeManualTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** The rows of docs/reference/data.md begin with commands. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`[^|]*`) \\|");

    private static final Pattern SPAN = Pattern.compile("`([^`]+)`");

    @Test
    void commandsAreTaken() throws IOException {
        List<Written> commands = new ArrayList<>(ManualCommands.of(PROJECT, "time-node"));
        ROW.matcher(Files.readString(PROJECT.resolve("docs/reference/data.md")))
                .results()
                .flatMap(row -> SPAN.matcher(row.group(1)).results())
                .forEach(span -> commands.add(ManualCommands.written("data.md", span.group(1))));

        assertThat(commands).hasSizeGreaterThan(12);
        for (Written command : commands) {
            assertThatCode(() -> parse(command)).as("%s", command).doesNotThrowAnyException();
        }
    }

    private static void parse(Written command) {
        try {
            Main.commandLine().parseArgs(command.words().toArray(String[]::new));
        } catch (MissingParameterException e) {
            if (command.isWhole()) {
                throw e;
            }
        }
    }
}
