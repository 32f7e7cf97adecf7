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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        assertThat(output().lines())
                .containsExactly("timenet: the node refused the call with BUSY: try again");
    }

    @Test
    void aLoadAtAUrlNeedsAKeyAndNoOtherNetwork() {
        assertThat(run("load", "--rpc-url", "http://127.0.0.1:1")).isEqualTo(2);
        assertThat(run("load", "--rpc-url", "node", "--key", key.toString())).isEqualTo(2);
        assertThat(
                        run(
                                "load",
                                "--rpc-url",
                                "http://127.0.0.1:1",
                                "--key",
                                key.toString(),
                                "-n",
                                "other"))
                .isEqualTo(2);

        assertThat(output())
                .contains("both --rpc-url and --key", "is not the URL of a node", "leave out -n");
    }

    private int run(String... arguments) {
        return TimenetCommand.commandLine(context).execute(arguments);
    }

    private String output() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
