package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class CommandTreeTest {
    @Command(name = "root")
    private static final class Root {}

    @Command(name = "pay", aliases = "send")
    private static final class Pay {}

    @Command(name = "list")
    private static final class ListAll {}

    private final CommandTree tree = CommandTree.of(new Root(), CommandTree.leaves(new Pay(), new ListAll()));

    @Test
    void onlyTheNamedSubcommandIsBuilt() {
        CommandLine parser = tree.commandLine(List.of("list", "pay"));

        assertThat(parser.getSubcommands()).containsOnlyKeys("list");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "send", "lsit"})
    void helpAliasesAndTyposGetEverySubcommand(String argument) {
        CommandLine parser = tree.commandLine(List.of(argument));

        assertThat(parser.getSubcommands()).containsOnlyKeys("pay", "send", "list");
    }

    @Test
    void helpAndVersionAreAlsoCommands() {
        assertThat(CommandTree.withHelpAsOption(List.of("help", "image", "ls")))
                .containsExactly("image", "ls", "--help");
        assertThat(CommandTree.withHelpAsOption(List.of("version"))).containsExactly("--version");
        assertThat(CommandTree.withHelpAsOption(List.of("logs", "help"))).containsExactly("logs", "help");
    }
}
