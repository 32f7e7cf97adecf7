package io.timecoin.timenet.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import io.timecoin.timenet.local.process.SupervisorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as a power cut leaves them if they were not synced: empty, or ending in zeros. */
class PowerCutTest {
    private final NetworkFolder network;
    private final NodeFolder node;

    PowerCutTest(@TempDir Path folder) throws IOException {
        network = new NetworkFolder(folder);
        node = network.node("gold-0");
        Files.createDirectories(node.path());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "{\"pid\": 4", "null"})
    void whatCanBeMadeAgainCountsAsAbsent(String left) throws IOException {
        for (Path file :
                List.of(
                        network.lastReconcile(),
                        network.supervisorProcess(),
                        node.path().resolve("process.json"),
                        node.path().resolve("log-offset"))) {
            Files.writeString(file, left);
        }

        assertThat(network.lastReconciledAt()).isEmpty();
        assertThat(new SupervisorProcess(network).running()).isEmpty();
        assertThat(node.process()).isEmpty();
        assertThat(node.logOffset()).isZero();
        assertThat(node.hasRun()).as("its key must not be replaced").isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "null"})
    void whatCannotIsNamed(String left) throws IOException {
        Files.writeString(network.desiredFile(), left);
        Files.writeString(network.statusFile(), left);

        assertThatThrownBy(network::desired)
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("network.yaml is damaged");
        assertThatThrownBy(network::status)
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("status.json is damaged");
    }

    @Test
    void tornEventsAreLeftOut() throws IOException {
        String whole = "2027-01-02T10:00:00Z WavePassed: wave 1";
        Files.writeString(network.events(), whole + "\n2027-0\n\0\0\0");
        network.appendEvent(whole);

        assertThat(network.readEvents()).containsExactly(whole, whole);
    }
}
