package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.cli.context.CliContext;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class InterruptedBenchmarkTest {
    private static final String RUNNING = "running";
    private static final String NEXT_ROUND = "next round";

    @Test
    void itDoesNotGoOnAndLeavesNoProcessOrFile(@TempDir Path temporary) throws Exception {
        Process benchmark =
                new ProcessBuilder(
                                CliContext.ofProcess().java().toString(),
                                "-Djava.io.tmpdir=" + temporary,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Interrupted.class.getName())
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader output = benchmark.inputReader()) {
            assertThat(output.lines().anyMatch(RUNNING::equals)).as("it has started").isTrue();
            List<ProcessHandle> children = benchmark.descendants().toList();

            // Unlike the Process, its handle leaves the output open.
            benchmark.toHandle().destroy();

            assertThat(output.lines().toList())
                    .doesNotContain(NEXT_ROUND)
                    .noneMatch(line -> line.contains("Exception"));
            assertThat(children).hasSize(2).noneMatch(ProcessHandle::isAlive);
            assertThat(temporary).isEmptyDirectory();
        } finally {
            benchmark.destroyForcibly();
        }
    }

    /** Like a real benchmark, it cleans up once the interrupt has ended its command. */
    static final class Interrupted {
        private Interrupted() {}

        static void main() throws Exception {
            try (BenchSandbox sandbox = BenchSandbox.of(CliContext.ofProcess())) {
                Files.createDirectories(sandbox.context().directories().stateHome());
                // Like a masternode that waits for a quorum, it does not end when it is asked to.
                Process stubborn = new ProcessBuilder("sh", "-c", "trap '' TERM; echo; exec sleep 600").start();
                assertThat(stubborn.getInputStream().read()).isEqualTo('\n');
                Process command = new ProcessBuilder("cat").start();
                System.out.println(RUNNING);
                command.waitFor();
                sandbox.down();
                System.out.println(NEXT_ROUND);
            }
        }
    }
}
