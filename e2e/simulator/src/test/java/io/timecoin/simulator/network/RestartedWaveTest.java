package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With the default settings, voters that start together connect promptly, and then stay connected. Times are virtual.
 */
class RestartedWaveTest {
    private static final Duration PROMPT = Duration.ofSeconds(1);

    /** Longer than the first backoff with the grace period, and than the handshake timeout. */
    private static final Duration REDIAL = Duration.ofSeconds(20);

    @ParameterizedTest
    @CsvSource({"1, 4", "2, 4", "3, 4", "1, 13"})
    void aSmallSetStartsAndAWaveRestarts(long seed, int size) {
        startAndRestart(seed, size);
    }

    @Test
    @Tag("nightly")
    void aHundredVotersStartAndAWaveRestarts() {
        startAndRestart(1, 100);
    }

    private static void startAndRestart(long seed, int size) {
        VirtualNetwork network = new Simulation(seed, List.of()).network(size, Duration.ofMinutes(10), List.of());
        network.nodes().forEach(node -> node.config().configure(PeerSettings.defaults()));
        network.startAll();
        assertMeshFormsAndStays(network);

        network.nodes().stream()
                .sorted(Comparator.comparing(VirtualNode::id).reversed())
                .limit((size - 1) / 3)
                .forEach(VirtualNode::crash);
        network.run(REDIAL);
        network.startAll();

        assertMeshFormsAndStays(network);
    }

    private static void assertMeshFormsAndStays(VirtualNetwork network) {
        network.run(PROMPT);
        assertThat(network.nodes().stream().map(node -> node.status().peers().size()))
                .containsOnly(network.nodes().size() - 1);
        List<Long> before = handshakesAndLosses(network);

        network.run(REDIAL);

        assertThat(handshakesAndLosses(network)).isEqualTo(before);
    }

    private static List<Long> handshakesAndLosses(VirtualNetwork network) {
        return network.nodes().stream()
                .map(VirtualNode::status)
                .map(status -> status.handshakes().begun() + status.connectionsLost())
                .toList();
    }
}
