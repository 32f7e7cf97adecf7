package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningCommandTest {
    @Test
    void aHungCommandIsKilledAndFailsWithItsOutputAndAThreadDump(@TempDir Path folder) throws IOException {
        Path source =
                Files.writeString(
                        folder.resolve("Hung.java"),
                        """
                        void main() throws Exception { waitForever(); }
                        void waitForever() throws Exception { IO.println("started"); Thread.currentThread().join(); }
                        """);
        try (RunningCommand hung = new RunningCommand(new ProcessBuilder(Launcher.JAVA, source.toString()))) {
            hung.awaitLine("started");

            assertThatThrownBy(() -> hung.finish(Duration.ZERO))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContainingAll("did not end", "started", "Hung.waitForever");
            Eventually.await("the end of the process", () -> !hung.isAlive());
        }
    }

    @Test
    void aTimeoutOfTheTestKillsTheCommandAndItsCleanupCanStillRunCommands() {
        RunningCommand hung = shell("exec sleep 600");
        Thread.currentThread().interrupt();

        assertThatThrownBy(hung::finish).hasMessageContaining("interrupted while waiting");

        assertThat(shell("echo down").finish().output()).contains("down");
        Eventually.await("the end of the process", () -> !hung.isAlive());
    }

    @Test
    void aCommandThatEndsWithoutTheAwaitedLineFailsWithItsOutput() {
        try (RunningCommand command = shell("echo refused >&2")) {
            assertThatThrownBy(() -> command.awaitLine("paying")).hasMessageContaining("refused");
        }
    }

    @Test
    void aLoadRunsUntilItsActionHasEnded() {
        RunningCommand load = shell("echo paying; cat; echo stopped early; echo lost 0");

        Load.during(load, () -> assertThat(load.isAlive()).isTrue());

        assertThat(load.isAlive()).isFalse();
    }

    @Test
    void aLoadThatEndsBeforeItsActionFailsTheTest() {
        RunningCommand load = shell("echo paying; echo lost 0");

        assertThatThrownBy(() -> Load.during(load, () -> {}))
                .hasMessageContaining("the load must last until its action has ended");
    }

    private static RunningCommand shell(String script) {
        return new RunningCommand(new ProcessBuilder("sh", "-c", script));
    }
}
