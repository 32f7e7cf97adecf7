package io.timecoin.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Poller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Starts a child, prints its pid, and waits for it. */
    static final class ParentOfAChild {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            Process child = ChildProcess.start(new ProcessBuilder("sleep", "600"));
            System.out.println(child.pid());
            child.waitFor();
        }
    }

    @Test
    void aChildEndsWhenItsParentIsKilled() throws IOException {
        Process parent =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                ParentOfAChild.class.getName())
                        .start();
        long child = Long.parseLong(parent.inputReader(StandardCharsets.UTF_8).readLine());
        assertThat(Processes.isRunning(child)).isTrue();

        parent.destroyForcibly();

        assertThat(Poller.until(LIMIT, () -> !Processes.isRunning(child))).isTrue();
    }

    @Test
    void aChildThatIsAskedToExitFinishesItsWork() throws Exception {
        Process child =
                ChildProcess.start(
                        new ProcessBuilder("sh", "-c", "trap 'exit 7' TERM; echo ready; while sleep 0.05; do :; done"));
        assertThat(child.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");

        child.toHandle().destroy();

        assertThat(child.waitFor()).isEqualTo(7);
    }
}
