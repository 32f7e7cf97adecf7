package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.gates.FirstBlock;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * With a long block interval, an upgrade waits for one block in its first wave, and for none in the others. By default
 * it requests an extra block for each wave.
 */
class FirstBlockIT {
    /**
     * Waves pass on heartbeats, and have 90 s before the last minute of a slot, in which a restarted voter lets no
     * other one stop. On two busy cores, a node can take a minute to start.
     */
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(150);

    private static final String VERSION = "1.8.1";
    private static final String IMAGE = "time-node:" + VERSION;

    private final Timenet timenet;
    private final List<Node> nodes;

    FirstBlockIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
        nodes = timenet.nodes(4);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void noSecondVoterGetsTheChangeBeforeABlockAndTheOthersNeedNone() throws IOException {
        timenet.up(manifest(BLOCK_INTERVAL, "{minAdvance: 1, early: false}")).succeeded();
        // A new chain starts at any point of a slot, and the upgrade is to begin just after a block.
        long started = height();
        Eventually.await("a block on schedule", () -> height() > started);

        try (StartedCommand _ = timenet.start("upgrade", "--image", IMAGE)) {
            RolloutStatus waiting = await("the wait for the first block", FirstBlock::isAwaited);
            NodeStatus first = byStart().getLast();
            Instant due = slotAfter(first.startedAt());
            assertThat(waiting.wave()).isOne();
            assertThat(waiting.waitingFor()).contains("due at " + due);

            await("the final gate", rollout -> rollout.step() != RolloutStep.UPGRADING);
            List<NodeStatus> upgraded = byStart();
            assertThat(upgraded).extracting(NodeStatus::version).containsOnly(VERSION);
            List<Instant> slots = upgraded.stream().skip(1).map(node -> slotAfter(node.startedAt())).toList();
            assertThat(slots).as("the slots before which the other voters started").allMatch(due::isBefore);
            assertThat(slots.stream().distinct()).as("two waves between two blocks").hasSizeLessThan(slots.size());
        }
    }

    @Test
    void byDefaultEveryWaveGetsAnExtraBlockAndTheUpgradeIsOnProbation() throws IOException {
        timenet.up(manifest(Duration.ofMinutes(10), "{}")).succeeded();
        long before = height();

        timenet.run("upgrade", "--image", IMAGE).succeeded();

        TimeNetworkStatus status = new NetworkFolder(timenet.stateFolder()).status();
        NodeStatus.Chain chain = byStart().getFirst().chain();
        assertThat(byStart()).extracting(NodeStatus::version).containsOnly(VERSION);
        assertThat(chain.height()).isGreaterThanOrEqualTo(before + nodes.size());
        assertThat(chain.missedSlots()).isZero();
        assertThat(chain.headTime().orElseThrow()).isBefore(Instant.now());
        assertThat(requireNonNull(status.stable()).fallbacks()).hasSize(1);
        assertThat(requireNonNull(status.rollout()).finalizedAt()).isNull();
    }

    private long height() {
        return byStart().stream().mapToLong(node -> node.chain().height()).max().orElseThrow();
    }

    private Path manifest(Duration interval, String blocksGate) throws IOException {
        String yaml =
                Files.readString(timenet.testnet())
                        .replace("blockInterval: 2s", "blockInterval: " + interval.toSeconds() + "s")
                        .replace("    gates:\n", "    gates:\n      blocks: " + blocksGate + "\n");
        return Files.writeString(timenet.file("network.yaml"), yaml);
    }

    /** Waits for a state of the upgrade, and fails if the upgrade fails or its waves end without it. */
    private RolloutStatus await(String what, Predicate<RolloutStatus> condition) {
        NetworkFolder network = new NetworkFolder(timenet.stateFolder());
        RolloutStatus found =
                Eventually.find(
                        what,
                        () ->
                                Optional.ofNullable(network.status().rollout())
                                        .filter(rollout -> rollout.image().equals(IMAGE))
                                        .filter(condition.or(rollout -> rollout.step() != RolloutStep.UPGRADING)));
        assertThat(found.failure()).isNull();
        assertThat(found).as(what).matches(condition);
        return found;
    }

    private List<NodeStatus> byStart() {
        return nodes.stream()
                .map(node -> Eventually.find("an answer from " + node, node::status))
                .sorted(Comparator.comparing(NodeStatus::startedAt))
                .toList();
    }

    /** Returns when the first slot after this time opens. */
    private Instant slotAfter(Instant time) {
        Instant head = byStart().getFirst().chain().headTime().orElseThrow();
        long slots = Math.floorDiv(Duration.between(head, time).toMillis(), BLOCK_INTERVAL.toMillis());
        return head.plus(BLOCK_INTERVAL.multipliedBy(slots + 1));
    }
}
