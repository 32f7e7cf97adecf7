package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Scales a running local network up and down. */
abstract class ScalingScenarios {
    private final Timenet timenet;

    ScalingScenarios(Timenet timenet) {
        this.timenet = timenet;
    }

    @Test
    void itGrowsToSixAndShrinksBackUnderLoadAndRotatesAKeyThoughItsSupervisorIsKilled() {
        Load.during(timenet.start(Load.arguments(5)), this::growAndShrink);
    }

    private void growAndShrink() {
        CommandResult grown = timenet.run("up", replicas(2).toString()).succeeded();

        assertThat(grown.output())
                .contains("MasternodeJoined: bronze-1 is registered")
                .contains("MasternodeJoined: free-1 is registered");
        assertThat(chain().members()).isEqualTo(6);
        assertThat(chain().quorum()).isEqualTo(4);

        CommandResult shrunk = timenet.run("up", replicas(1).toString()).succeeded();

        assertThat(shrunk.output())
                .contains("MasternodeLeft: free-1 is deregistered")
                .contains("MasternodeLeft: bronze-1 is deregistered");
        assertThat(chain().members()).isEqualTo(4);
        assertThat(chain().quorum()).isEqualTo(3);
        assertThat(timenet.run("status").output()).doesNotContain("free-1", "bronze-1");
        rotateTheKeyOfGold();
    }

    /** Follows docs/security.md. */
    private void rotateTheKeyOfGold() {
        Path rotated =
                manifest(
                        "rotated",
                        text ->
                                text.replace(
                                        "Gold, replicas: 1}",
                                        "Gold, replicas: 0}\n    - {name: gold-b, tier: Gold, replicas: 1}"));

        killTheSupervisorDuringAJoin(rotated);

        assertThat(timenet.run("up", rotated.toString()).succeeded().output())
                .containsSubsequence("MasternodeJoined: gold-b-0", "MasternodeLeft: gold-0");
        assertThat(chain().masternodes())
                .extracting(ChainMemberStatus::name)
                .containsExactlyInAnyOrder("gold-b-0", "silver-0", "bronze-0", "free-0");
    }

    private void killTheSupervisorDuringAJoin(Path manifest) {
        RunningCommand up = timenet.startProcess("up", manifest.toString());
        Eventually.await("a masternode that joins", () -> status().scaling() != null);
        timenet.killSupervisor();
        assertThat(up.terminate().output()).doesNotContain("MasternodeJoined");
    }

    /** Writes a manifest with this many replicas in each of the pools bronze and free. */
    private Path replicas(int replicas) {
        return manifest(
                "replicas-" + replicas,
                text ->
                        text.replace("Bronze, replicas: 1", "Bronze, replicas: " + replicas)
                                .replace("Free, replicas: 1", "Free, replicas: " + replicas));
    }

    private Path manifest(String name, UnaryOperator<String> edit) {
        try {
            return Files.writeString(timenet.file(name + ".yaml"), edit.apply(Files.readString(timenet.testnet())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TimeNetworkStatus status() {
        return Optional.ofNullable(timenet.status().getStatus()).orElseThrow();
    }

    private ChainStatus chain() {
        return requireNonNull(status().chain());
    }
}
