package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Ctrl-C and long messages on a real terminal. */
@Tag("slow")
class InterruptTest {
    private static final String NOTICE = "the payment was sent, and may still become final later";

    /** A program that prints a message to each stream, and then waits at a prompt. */
    @Command(name = "pay")
    public static final class Program implements Callable<Integer> {
        private final Terminal terminal = Terminal.ofProcess();

        public static void main(String[] arguments) {
            Program program = new Program();
            System.exit(program.terminal.execute(new CommandLine(program), arguments));
        }

        @Override
        public Integer call() throws IOException {
            terminal.printText("out: " + NOTICE);
            terminal.onInterrupt("nothing was sent");
            terminal.onInterrupt(NOTICE);
            return terminal.readSecret("Passphrase: ").isPresent() ? 0 : 1;
        }
    }

    @TempDir private Path home;

    @Test
    void theLatestNoticeBeginsOnANewLineAndIsWrapped() throws IOException {
        assertThat(interrupted("./pay"))
                .isEqualTo(
                        """
                        out: the payment was sent, and may\s
                          still become final later
                        Passphrase:\s
                        pay: interrupted: the payment was sent,\s
                          and may still become final later
                        exit 130
                        """);
    }

    @Test
    void redirectedStreamsAreNotWrapped() throws IOException {
        assertThat(interrupted("./pay >out 2>err")).isEqualTo("Passphrase: \nexit 130\n");

        assertThat(home.resolve("out")).hasContent("out: " + NOTICE);
        assertThat(home.resolve("err")).hasContent("pay: interrupted: " + NOTICE);
    }

    private String interrupted(String command) throws IOException {
        PseudoTerminal.launcher(home.resolve("pay"), Program.class);
        try (PseudoTerminal terminal =
                new PseudoTerminal(home, "stty cols 40 rows 24; trap : INT; " + command + "; echo exit $?")) {
            terminal.answer("Passphrase: ", PseudoTerminal.CTRL_C);
            return terminal.finish();
        }
    }
}
