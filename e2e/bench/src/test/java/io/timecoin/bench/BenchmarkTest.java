package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BenchmarkTest {
    private static final String KEPT = "the nodes' logs are kept in ";

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
    private final CliContext printing = CliContext.ofProcess().with(new Terminal(stream, stream, false));

    @Test
    void aFailureKeepsTheFiguresThatWereMeasuredBeforeIt() {
        Benchmark failing =
                new Benchmark(printing) {
                    @Override
                    void measure(BenchSandbox sandbox) {
                        samples.add(PaymentBenchMetrics.SUSTAINED, 600);
                        throw CommandException.failed("the rollout failed");
                    }
                };

        assertThatThrownBy(failing::call).hasMessage("the rollout failed");

        assertThat(written.toString(StandardCharsets.UTF_8)).contains("600.0").doesNotContain(KEPT);
    }

    @Test
    void aFailureKeepsTheLogsOfARemovedNetworkButNotItsKeysOrData() throws IOException {
        Benchmark failing =
                new Benchmark(printing) {
                    @Override
                    void measure(BenchSandbox sandbox) throws IOException {
                        Path state = sandbox.context().directories().stateHome();
                        Path node = Files.createDirectories(state.resolve("gold-0"));
                        for (String file : List.of("node.log", "node.log.1", "key.pem", "000012.log")) {
                            Files.writeString(node.resolve(file), file);
                        }
                        sandbox.setLogsAside();
                        StateFiles.deleteTree(state);
                        throw new IOException("/metrics answered 500");
                    }
                };

        assertThatThrownBy(failing::call).hasMessage("/metrics answered 500");

        String said = written.toString(StandardCharsets.UTF_8).strip();
        assertThat(said).startsWith(KEPT);
        Path kept = Path.of(said.substring(KEPT.length()));
        try (Stream<Path> files = Files.walk(kept)) {
            assertThat(files.filter(Files::isRegularFile).map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("node.log", "node.log.1");
        } finally {
            StateFiles.deleteTree(kept);
        }
    }
}
