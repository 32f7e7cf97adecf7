package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a local network of the previous release to this build under load, following docs/install.md. */
@Order(Integer.MAX_VALUE)
class UpgradeIT {
    private static final String IMAGE = "time-node:" + CurrentRelease.VERSION;

    /**
     * Long enough for a block beside a starting JVM on a shared machine; short enough that a stalled chain misses a
     * slot.
     */
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(5);

    private final Path folder;
    private final Timenet timenet;
    private final List<Node> nodes;

    UpgradeIT(@TempDir Path folder) {
        this.folder = folder;
        timenet = new Timenet(folder);
        nodes = timenet.nodes(4);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // includes the wait for the other classes
    void noSlotIsMissedAndNoPaymentIsLost(MachineLock.Share machine) throws IOException, InterruptedException {
        startThePreviousRelease();
        List<Instant> starts = statuses().stream().map(NodeStatus::startedAt).toList();

        assertThat(timenet.run("up").succeeded().output()).contains("timenet upgrade --image " + IMAGE);
        assertThat(statuses()).extracting(NodeStatus::startedAt).isEqualTo(starts);

        machine.awaitExclusive();
        Eventually.await(
                "no overdue block",
                () -> statuses().stream().allMatch(node -> Node.hasBlockWithin(node, BLOCK_INTERVAL)));
        NodeStatus.Chain before = statuses().getFirst().chain();
        Load.during(
                timenet.start(Load.arguments(20)),
                () ->
                        assertThat(timenet.run("upgrade", "--image", IMAGE).succeeded().output())
                                .contains("RolloutComplete", "; 0 slots missed")
                                .doesNotContain("same build"));

        TimeNetworkStatus after = requireNonNull(timenet.status().getStatus());
        assertThat(after.version()).isEqualTo(CurrentRelease.VERSION);
        assertThat(after.history().getFirst().waves()).isEqualTo(nodes.size());
        assertThat(statuses())
                .allSatisfy(node -> {
                    assertThat(node.version()).isEqualTo(CurrentRelease.VERSION);
                    assertThat(node.chain().height()).isGreaterThan(before.height());
                    assertThat(node.chain().missedSlots()).isEqualTo(before.missedSlots());
                });
        Eventually.await("one hash at one height", () -> Node.agree(nodes));
    }

    private void startThePreviousRelease() throws IOException {
        PreviousRelease previous = PreviousRelease.require();
        timenet.copyImages(previous.images(), "time-node/" + PreviousRelease.VERSION);
        timenet.copyImages(SharedImages.ofNodes(), "time-node/" + CurrentRelease.VERSION);
        String example = Files.readString(previous.checkout().resolve("manifests/networks/testnet.yaml"));
        Path manifest =
                Files.writeString(
                        folder.resolve("network.yaml"),
                        example.replace("blockInterval: 2s", "blockInterval: " + BLOCK_INTERVAL.toSeconds() + "s"));

        timenet.run(previous.timenet("up", manifest.toString(), timenet.portOption())).succeeded();

        assertThat(statuses())
                .allSatisfy(node -> {
                    assertThat(node.version()).isEqualTo(PreviousRelease.VERSION);
                    assertThat(node.commit()).startsWith(PreviousRelease.COMMIT);
                });
    }

    private List<NodeStatus> statuses() {
        return nodes.stream().map(node -> node.status().orElseThrow()).toList();
    }
}
