package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FolderWatchTest {
    private final NetworkFolder network;
    private final Process node;
    private final StateLock lock;
    private final FolderWatch watch;

    FolderWatchTest(@TempDir Path folder) throws IOException {
        network = new NetworkFolder(folder.resolve("net"));
        StateFiles.writeText(network.desiredFile(), "");
        lock = StateLock.tryAcquire(network.supervisorLock()).orElseThrow();
        node = new ProcessBuilder("sh", "-c", "read end", "-Dtimenet.node=" + network.node("gold-0").path()).start();
        watch = new FolderWatch(network, "build");
    }

    @AfterEach
    void end() {
        node.destroyForcibly();
        lock.close();
    }

    @Test
    void theMasternodesOfADeletedFolderAreKilled() {
        new SupervisorProcess(network).recordSelf("build");

        watch.guard(() -> superviseAfter(() -> StateFiles.deleteTree(network.path())));

        assertThat(Processes.isRunning(node.pid())).isFalse();
    }

    @Test
    void withoutItsLockOnlyTheSupervisorEnds() {
        watch.guard(() -> superviseAfter(() -> StateFiles.delete(network.supervisorLock())));

        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void aMissingRecordIsWrittenAgain() {
        watch.guard(() ->
                assertThat(
                                Poller.until(
                                        Duration.ofMinutes(2),
                                        () -> new SupervisorProcess(network).running().isPresent()))
                        .isTrue());
    }

    /** Like the supervisor, this returns when it is interrupted. */
    private static void superviseAfter(Runnable deletion) {
        deletion.run();
        Poller.until(Duration.ofMinutes(2), () -> false);
        assertThat(Thread.currentThread().isInterrupted()).isTrue();
    }
}
