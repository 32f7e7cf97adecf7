package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTest {
    @ParameterizedTest
    @ValueSource(strings = {"y\n", "YES\r\n", " y"})
    void yesIsYes(String answer) throws IOException {
        assertThat(terminal(answer).confirm("Send it?")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "no\n", "yesterday\n", "\ny\n"})
    void nothingElseIsYes(String answer) throws IOException {
        assertThat(terminal(answer).confirm("Send it?")).isFalse();
    }

    @Test
    void eachQuestionHasItsLine() throws IOException {
        Terminal terminal = terminal("y\nn\ny\n");

        assertThat(terminal.confirm("first?")).isTrue();
        assertThat(terminal.confirm("second?")).isFalse();
        assertThat(terminal.confirm("third?")).isTrue();
    }

    private static Terminal terminal(String typed) {
        InputStream in = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        return new Terminal(nowhere, nowhere, true, in);
    }
}
