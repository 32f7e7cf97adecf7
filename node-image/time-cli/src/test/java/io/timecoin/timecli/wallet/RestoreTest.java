package io.timecoin.timecli.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.timecli.TimeCli;
import io.timecoin.wallet.Mnemonic;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Input of a wallet's recovery phrase. */
class RestoreTest {
    private static final Mnemonic WORDS = new Mnemonic(Bytes.fromHex("17".repeat(32)));
    private static final Mnemonic TWELVE = new Mnemonic(Bytes.fromHex("17".repeat(16)));

    @ParameterizedTest
    @ValueSource(strings = {" ", "\n", "\n\n", "\r\n"})
    void wordsAreReadUpToTheLastThatThereCanBe(String between) throws Exception {
        BufferedReader in = reader(WORDS.words().replace(" ", between) + "\nlater");

        assertThat(Mnemonic.parse(Restore.words(in, false))).isEqualTo(WORDS);
        assertThat(in.readLine()).isEqualTo("later");
    }

    @Test
    void anEmptyLineEndsFewerWordsThatAreTyped() throws Exception {
        BufferedReader in = reader("\n" + TWELVE.words().replace(" ", "\n") + "\n\nlater");

        assertThat(Mnemonic.parse(Restore.words(in, true))).isEqualTo(TWELVE);
        assertThat(in.readLine()).isEqualTo("later");
    }

    @Test
    void theEmptyLineAfterAFullTypedPhraseIsNotLeftForTheNextPrompt() throws Exception {
        BufferedReader in = reader(WORDS.words() + "\n\npassphrase");

        assertThat(Mnemonic.parse(Restore.words(in, true))).isEqualTo(WORDS);
        assertThat(in.readLine()).isEqualTo("passphrase");
    }

    @Test
    void aPersonIsAskedForThemAndAFileIsNot(@TempDir Path folder) {
        assertThat(said(folder, true))
                .startsWith("Type or paste the recovery phrase")
                .contains("not 2");
        assertThat(said(folder, false)).doesNotContain("Type").contains("not 2");
    }

    private static String said(Path folder, boolean interactive) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(said, true, StandardCharsets.UTF_8);
        CliContext context =
                new CliContext(
                        new Directories(folder, folder),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(err, err, interactive));
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("two words\n\n".getBytes(StandardCharsets.UTF_8)));
        try {
            TimeCli.run(context, "wallet", "restore");
        } finally {
            System.setIn(before);
        }
        return said.toString(StandardCharsets.UTF_8);
    }

    private static BufferedReader reader(String text) {
        return new BufferedReader(new StringReader(text));
    }
}
