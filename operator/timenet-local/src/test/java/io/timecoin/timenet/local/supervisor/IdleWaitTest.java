package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.local.process.ProcessStep;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.NetworkFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class IdleWaitTest {
    private static final Duration NEVER = Duration.ofHours(1);

    private final NetworkFolder network;
    private List<ProcessStep.Facts> processes = oneProcess(true);
    private int checks;

    IdleWaitTest(@TempDir Path folder) {
        network = new NetworkFolder(folder);
    }

    @Test
    void itEndsWhenAProcessExits() {
        awaitWith(() -> processes = oneProcess(false));
    }

    @Test
    void itEndsWhenTheSpecChanges() {
        awaitWith(() -> network.setDesired(TestNetworks.withImage("time-node:1.0.1")));
    }

    @Test
    void itEndsWhenAReaderDeletesTheMarker() {
        awaitWith(() -> StateFiles.delete(network.idleMarker()));
    }

    @Test
    void itEndsAtItsLimit() {
        new IdleWait(network, () -> processes).await(network.desiredAt(), processes, Duration.ZERO);

        assertThat(network.idleMarker()).doesNotExist();
    }

    /** Makes the change during the second check, and expects the wait to last until then. */
    private void awaitWith(Runnable change) {
        new IdleWait(
                        network,
                        () -> {
                            assertThat(network.idleMarker()).exists();
                            if (++checks == 2) {
                                change.run();
                            }
                            return processes;
                        })
                .await(network.desiredAt(), processes, NEVER);

        assertThat(checks).isEqualTo(2);
        assertThat(network.idleMarker()).doesNotExist();
    }

    private static List<ProcessStep.Facts> oneProcess(boolean isAlive) {
        return List.of(new ProcessStep.Facts(Optional.of("revision"), false, false, Optional.empty(), isAlive));
    }
}
