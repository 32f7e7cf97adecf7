package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class UsageErrorsTest {
    @Command(name = "tool", description = "Pays.", mixinStandardHelpOptions = true)
    private static final class Root {}

    @Command(name = "wallet")
    private static final class Wallet {}

    @Command(name = "resend")
    private static final class Resend {}

    @Command(name = "send")
    static final class Send {
        @Parameters(paramLabel = "AMOUNT")
        String amount = "";

        @Option(names = "--timeout")
        String timeout = "";
    }

    private static final HelpPage PAGE =
            new HelpPage(
                    List.of(new HelpPage.Entry("send AMOUNT", "Pays")),
                    List.of(new HelpPage.Task("Keys", "wallet")),
                    List.of("tool send 1"));

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sned|there is no command \"sned\"/did you mean: tool send/see tool --help",
                "wal|there is no command \"wal\"/did you mean: tool wallet/see tool --help",
                "pay -f x|there is no command \"pay\"/did you mean: tool send AMOUNT/see tool --help",
                "backup|there is no command \"backup\"/see tool --help",
                "resend|there is no command \"resend\"/did you mean: tool wallet resend/see tool --help",
                "wallet send|there is no command \"wallet send\"/did you mean: tool send/see tool wallet --help",
                "wallet|wallet needs a command: resend/see tool wallet --help",
                "send|missing required parameter: 'AMOUNT'/see tool send --help",
                "send 1 2|send does not expect the argument \"2\"/see tool send --help",
                "send 1 --timout=5|send has no option --timout/did you mean: --timeout/see tool send --help",
                "send --timout|send has no option --timout/did you mean: --timeout/see tool send --help"
            })
    void aUsageErrorIsTheErrorASuggestionAndTheWayToTheHelp(String typed, String lines) {
        assertThat(run(typed.split(" ", -1))).isEqualTo(ExitCode.BAD_INPUT.number());

        assertThat(output()).isEqualTo("tool: " + lines.replace('/', '\n') + "\n");
    }

    @Test
    void theFirstHelpIsThePageAndEndsWithItsExamples() {
        assertThat(run("--help")).isZero();

        assertThat(output())
                .contains("  send AMOUNT  Pays\n\n  Keys         wallet\n")
                .endsWith("Examples:\n  tool send 1\n");
    }

    @Test
    void noCommandIsAUsageErrorThatShowsThePage() {
        assertThat(run()).isEqualTo(ExitCode.BAD_INPUT.number());

        assertThat(output()).endsWith("  tool send 1\n");
    }

    @Test
    void theWholeHelpListsEveryCommand() {
        assertThat(run("--help-all")).isZero();

        assertThat(output()).contains("Commands:", "--version");
    }

    private int run(String... arguments) {
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(stream, stream, false);
        CommandTree tree =
                CommandTree.of(
                        new Root(),
                        List.of(
                                CommandTree.of(new Send(), List.of()),
                                CommandTree.of(new Wallet(), CommandTree.leaves(new Resend()))));
        return terminal.execute(
                tree.commandLine(List.of(arguments))
                        .setParameterExceptionHandler(new UsageErrors(terminal, tree, Map.of("pay", "send AMOUNT"))),
                PAGE,
                List.of(arguments));
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
