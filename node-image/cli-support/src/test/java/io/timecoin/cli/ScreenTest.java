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

class ScreenTest {
    @Test
    void whatStoodThereComesBackAtTheEndAndStays() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        Screen screen = new Screen(new Terminal(stream, stream, true));

        screen.draw(List.of("one", "two"));
        screen.close();
        screen.draw(List.of("too late"));

        assertThat(written.toString(StandardCharsets.UTF_8))
                .isEqualTo(
                        "\u001b[?1049h\u001b[?25l\u001b[?7l"
                                + "\u001b[H\u001b[Kone\r\n\u001b[Jtwo"
                                + "\u001b[?7h\u001b[?25h\u001b[?1049l");
    }

    @ParameterizedTest
    @CsvSource({"50 132, 50, 132", "0 0, 24, 80", "'', 24, 80", "stty: no terminal, 24, 80"})
    void aSizeThatTheTerminalDoesNotKnowIsTheUsualOne(String told, int rows, int columns) {
        assertThat(Screen.Size.parse(told + "\n").orElse(Screen.Size.DEFAULT))
                .isEqualTo(new Screen.Size(rows, columns));
    }

    @ParameterizedTest
    @CsvSource({"xterm-256color, '', COLOURED", "xterm-256color, 1, PLAIN", "dumb, '', NONE", "'', '', NONE"})
    void variablesSayWhatMayBeDrawn(String type, String noColour, Terminal.Capabilities expected) {
        assertThat(Terminal.Capabilities.of(Map.of("TERM", type, "NO_COLOR", noColour))).isEqualTo(expected);
    }
}
