package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.Main;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.KeyFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pasted value works, or is named with its cause. One with which a node has run is only a warning. */
class PastedValuesTest {
    private final StringWriter err = new StringWriter();
    private final Path folder;

    PastedValuesTest(@TempDir Path folder) throws ConfigException {
        this.folder = folder;
        KeyFile.generate(folder.resolve("key.pem"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$HOME/time",
                "/nowhere/$USER",
                "a${B}",
                "%APPDATA%/time",
                "~me/time",
                "\u201c/data\u201d",
                "\"\"",
                "\"/data \""
            })
    void aDataDirectoryThatNamesAnotherPlaceIsRefused(String path) throws IOException {
        assertThat(check("dataDir: " + (path.startsWith("%") ? "'" + path + "'" : path)))
                .isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(err.toString()).contains("time-node: dataDir: ", "write the full path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "resync"})
    void noCommandCreatesSuchADirectory(String command) throws IOException {
        Path data = folder.resolve("$HOME");

        assertThat(execute("dataDir: " + data + "\ngenesisFile: /dev/null/none", command))
                .isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(err.toString()).contains("has a variable");
        assertThat(data).doesNotExist();
    }

    @Test
    void suchADirectoryThatHoldsDataIsOnlyAWarning() throws IOException {
        Path data = folder.resolve("$HOME");
        Files.createDirectories(data.resolve("chain"));

        assertThat(check("dataDir: " + data)).isZero();
        assertThat(err.toString()).startsWith("warning: ").contains("dataDir: has a variable");
    }

    @Test
    void aPreflightHasNoDataAndStillGetsAsFarAsTheKey() throws IOException {
        execute("dataDir: $HOME/time", "config", "check", "--set", "keyFile=/dev/null/none");

        assertThat(err.toString().lines().toList().getLast()).startsWith("time-node: /dev/null/none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    endorsementsFile: $HOME/endorsed.yaml                  | endorsementsFile: has a variable
                    pingInterval: 1.5ms                                    | pingInterval: is rounded down
                    p2p: {advertise: "$HOST:24100"}                        | p2p.advertise: has a character
                    peers: [{address: "ab12@seed.example:24100"}]          | peers[0].address: has an @
                    rpc: {origins: "https://a.example https://b.example"}  | rpc.origins: has an entry
                    rpc: {methods: []}                                     | rpc.methods: is empty
                    rpc: {tokenFile: TOKENS/two-lines}                     | rpc.tokenFile: the token has more than one line
                    rpc: {clientTokenDir: TOKENS}                          | rpc.clientTokenDir: a token has more than one line
                    """)
    void aValueThatCannotWorkAsMeantIsAWarning(String yaml, String warning) throws IOException {
        Path tokens = Files.createDirectory(folder.resolve("tokens"));
        Files.writeString(tokens.resolve("two-lines"), "MARKED0123456789\n# the shop\n");

        assertThat(check(yaml.replace("TOKENS", tokens.toString()))).isZero();
        assertThat(err.toString()).startsWith("warning: ").contains(warning).doesNotContain("MARKED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rpc: {listen: 'http://127.0.0.1:24101'}", "peers: [{address: 'tcp://me:MARKED@seed:24100'}]"})
    void aUrlIsNoAddress(String yaml) throws IOException {
        assertThat(check(yaml)).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(err.toString()).contains("is a URL; write only host:port").doesNotContain("MARKED");
    }

    @Test
    void usualValuesGiveNoWarning() throws IOException {
        String yaml =
                """
                dataDir: ~/my data
                stopTimeout: 1.5s
                p2p: {listen: "[::]:0", advertise: "time_node:24100"}
                rpc: {origins: "https://a.example, localhost:3000"}
                """;

        assertThat(check(yaml)).isZero();
        assertThat(err.toString()).isEmpty();
    }

    private int check(String yaml) throws IOException {
        return execute(yaml, "config", "check");
    }

    private int execute(String yaml, String... command) throws IOException {
        String required = "keyFile: %s\ngenesisHash: %s\n".formatted(folder.resolve("key.pem"), "ab".repeat(32));
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--config=" + Files.writeString(folder.resolve("node.yaml"), required + yaml));
        return Main.commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(String[]::new));
    }
}
