package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.local.SupervisorProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network on this machine that grows and shrinks while it lives. */
class ScalingIT {
    private final Path folder;
    private final Timenet timenet;

    ScalingIT(@TempDir Path folder) {
        this.folder = folder;
        timenet = new Timenet(folder);
    }

    @BeforeEach
    void bringUp() {
        timenet.up().succeeded();
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void growsFromFourToSixAndShrinksBackUnderLoad() {
        Load.during(timenet.start(Load.arguments(5)), this::growAndShrink);
    }

    private void growAndShrink() {
        CommandResult grown = timenet.run("up", replicas(2).toString()).succeeded();

        assertThat(grown.output())
                .contains("MasternodeJoined: bronze-1 is a masternode")
                .contains("MasternodeJoined: free-1 is a masternode");
        assertThat(chain().members()).isEqualTo(6);
        assertThat(chain().quorum()).isEqualTo(4);

        CommandResult shrunk = timenet.run("up", replicas(1).toString()).succeeded();

        assertThat(shrunk.output())
                .contains("MasternodeLeft: free-1 is no masternode any more")
                .contains("MasternodeLeft: bronze-1 is no masternode any more");
        assertThat(chain().members()).isEqualTo(4);
        assertThat(chain().quorum()).isEqualTo(3);
        assertThat(timenet.run("status").output()).doesNotContain("free-1", "bronze-1");
        rotateTheKeyOfGold();
    }

    /** As docs/security.md says. */
    private void rotateTheKeyOfGold() {
        Path rotated =
                manifest(
                        "rotated",
                        text ->
                                text.replace(
                                        "Gold, replicas: 1}",
                                        "Gold, replicas: 0}\n    - {name: gold-b, tier: Gold, replicas: 1}"));

        assertThat(timenet.run("up", rotated.toString()).succeeded().output())
                .containsSubsequence("MasternodeJoined: gold-b-0", "MasternodeLeft: gold-0");
        assertThat(chain().masternodes())
                .extracting(ChainMemberStatus::name)
                .containsExactlyInAnyOrder("gold-b-0", "silver-0", "bronze-0", "free-0");
    }

    @Test
    void goesOnWhenTheSupervisorIsKilledWhileAMasternodeJoins() {
        RunningCommand up = timenet.start("up", replicas(2).toString());
        Eventually.await("a masternode that joins", () -> status().scaling() != null);
        ProcessHandle supervisor = supervisor().orElseThrow();
        assertThat(supervisor.destroyForcibly()).isTrue();
        up.terminate();
        Eventually.await("the end of the supervisor", () -> !supervisor.isAlive());

        timenet.run("up", replicas(2).toString()).succeeded();

        assertThat(chain().members()).isEqualTo(6);
    }

    /** The file of the network with so many masternodes in its pools bronze and free. */
    private Path replicas(int replicas) {
        return manifest(
                "replicas-" + replicas,
                text ->
                        text.replace("Bronze, replicas: 1", "Bronze, replicas: " + replicas)
                                .replace("Free, replicas: 1", "Free, replicas: " + replicas));
    }

    private Path manifest(String name, UnaryOperator<String> edit) {
        try {
            return Files.writeString(
                    folder.resolve(name + ".yaml"),
                    edit.apply(Files.readString(timenet.testnet())));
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

    private Optional<ProcessHandle> supervisor() {
        return new SupervisorProcess(new NetworkFolder(timenet.stateFolder())).running();
    }
}
