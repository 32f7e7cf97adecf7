package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.sync.BlockSource;
import io.timecoin.node.sync.SyncSettings;
import io.timecoin.simulator.actor.OpenChain;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pruned nodes fetch the blocks that changed the voters again, which their backups need (data.md, Pruning). */
@Tag("slow")
class LostChangesTest {
    private static final int KEPT = 3;

    private final OpenChain chain = OpenChain.running(new Simulation(1, List.of()), 4);
    private final VirtualNetwork network = chain.network();

    @BeforeEach
    void changeTheVoters() {
        chain.seat(chain.standby("new"));
        chain.runBlocks(2 * KEPT);
    }

    private void restartPruned(VirtualNode node, boolean losesChanges) {
        node.crash();
        node.disk().pruneBelow(node.height() - KEPT + 1);
        if (losesChanges) {
            node.disk().loseChanges();
        }
        node.config().configure(SyncSettings.DEFAULT.withKeptBlocks(KEPT));
        network.start(node);
        network.awaitSchedule(Duration.ofSeconds(20), node + " is back");
    }

    private static List<Long> lost(VirtualNode node) {
        return node.disk().load().blocks().lostChanges();
    }

    @Test
    void onePrunedNodeThatHasThemIsEnoughForAll() {
        VirtualNode keeper = network.node(3);
        restartPruned(keeper, false);
        keeper.crash();
        List.copyOf(network.up()).forEach(node -> restartPruned(node, true));
        chain.requireLiveness("while nobody has the blocks");
        assertThat(network.up()).allMatch(node -> lost(node).size() == 2 && node.status().sync().backfillLeft() == 2);

        network.start(keeper);
        network.await(
                Duration.ofMinutes(1),
                () -> network.up().stream().allMatch(node -> lost(node).isEmpty()),
                "all have the blocks");

        for (VirtualNode node : network.up()) {
            BlockSource blocks = node.disk().load().blocks();
            MembershipProof proof = new MembershipProof(network.genesis(), network.keys());
            blocks.membershipChanges(0, 10)
                    .forEach(height -> assertThat(proof.take(blocks.block(height).orElseThrow())).isEmpty());
            assertThat(proof.members()).isEqualTo(chain.membership());
            assertThat(blocks.block(1)).as("it stays pruned").isEmpty();
            assertThat(node.status().sync().backfillLeft()).isZero();
        }
    }

    @Test
    void aNodeFromASnapshotFetchesThemWithoutTheirCertificates() {
        VirtualNode late = chain.add("late");
        late.disk().importSnapshot(network.node(0).disk());
        late.disk().loseChanges();
        late.config().configure(SyncSettings.DEFAULT.withKeptBlocks(1));
        assertThat(lost(late)).hasSize(2);

        network.start(late);

        network.await(Duration.ofSeconds(20), () -> lost(late).isEmpty(), late + " has the blocks");
        assertThat(late.disk().load().blocks().block(1)).isEmpty();
    }
}
