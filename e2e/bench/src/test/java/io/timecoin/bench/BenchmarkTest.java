package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.metrics.PaymentBenchMetrics;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BenchmarkTest {
    @Test
    void aFailureKeepsTheFiguresThatWereMeasuredBeforeIt() {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        Benchmark failing =
                new Benchmark(CliContext.ofProcess().with(new Terminal(stream, stream, false))) {
                    @Override
                    void measure(BenchSandbox sandbox) {
                        samples.add(PaymentBenchMetrics.SUSTAINED, 600);
                        throw CommandException.failed("the rollout failed");
                    }
                };

        assertThatThrownBy(failing::call).hasMessage("the rollout failed");

        assertThat(written.toString(StandardCharsets.UTF_8)).contains("600.0");
    }
}
