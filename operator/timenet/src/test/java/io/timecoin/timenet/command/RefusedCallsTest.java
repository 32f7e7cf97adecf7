package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.stub.StubServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that call a node explain a refusal in one line. */
class RefusedCallsTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Path key;
    private final CliContext context;

    RefusedCallsTest(@TempDir Path folder) throws IOException {
        key = Files.writeString(folder.resolve("key.pem"), MasternodeKey.generate().pem());
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream, stream, false));
    }

    @Test
    void aRefusalIsOneLineWithItsReason() throws IOException {
        String busy =
                """
                {"jsonrpc":"2.0","id":1,"error":{"code":-32004,"message":"try again","data":{"reason":"BUSY"}}}
                """;
        try (StubServer node = StubServer.responding(busy)) {
            String url = node.uri().toString();

            assertThat(run("load", "--rpc-url", url, "--key", key.toString())).isEqualTo(1);
        }
        assertThat(output().lines()).containsExactly("timenet: the node refused the call with BUSY: try again");
    }

    @Test
    void aLoadAtAUrlNeedsAKeyAndNoOtherNetwork() {
        assertThat(run("load", "--rpc-url", "http://127.0.0.1:1")).isEqualTo(2);
        assertThat(run("load", "--rpc-url", "node", "--key", key.toString())).isEqualTo(2);
        assertThat(run("load", "--rpc-url", "http://127.0.0.1:1", "--key", key.toString(), "-n", "other")).isEqualTo(2);

        assertThat(output()).contains("both --rpc-url and --key", "is not the URL of a node", "leave out -n");
    }

    @ParameterizedTest
    @CsvSource({
        "load --key KEY --rpc-url http://me:MARKED^@127.0.0.1:1, is not the URL",
        "load --key KEY --rpc-url http://me:MARKED@127.0.0.1:1, no response",
        "load --key MARKED --rpc-url http://127.0.0.1:1, not the key itself",
        "load --key KEY --rpc-url http://127.0.0.1:1 --rpc-cookie MARKED, not the token itself",
        "load --key KEY --rpc-url http://127.0.0.1:1 --rpc-cookie LINES, more than one line",
        "recover --rpc-url http://127.0.0.1:1 --rpc-cookie LINES, more than one line",
        "recover --dry-run --rpc-url http://me:MARKED@127.0.0.1:1 --rpc-cookie TOKEN, no node answers"
    })
    void noErrorQuotesASecret(String command, String cause) throws IOException {
        Path lines = Files.writeString(key.resolveSibling("lines"), "MARKED\nMARKED\n");
        Path token = Files.writeString(key.resolveSibling("token"), "\ufeffMARKED\r\n");
        Map<String, Path> files = Map.of("KEY", key, "LINES", lines, "TOKEN", token);

        int code =
                run(
                        Stream.of(command.split(" ", -1))
                                .map(word -> files.containsKey(word) ? files.get(word).toString() : word)
                                .toArray(String[]::new));

        assertThat(code).isNotZero();
        assertThat(output()).contains(cause).doesNotContain("MARKED");
    }

    private int run(String... arguments) {
        return TimenetCommand.commandLine(context).execute(arguments);
    }

    private String output() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
