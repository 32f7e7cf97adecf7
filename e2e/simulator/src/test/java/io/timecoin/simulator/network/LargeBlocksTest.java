package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.consensus.ConsensusTimeout;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A node validates a large block in slices, prepares its commit in the background, and handles other events meanwhile.
 */
class LargeBlocksTest {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int SLICES = 4;

    /** Two payments with this many outputs fill a slice. */
    private static final int OUTPUTS = 800;

    /** Each node once for each time that it paused. */
    private final List<VirtualNode> pauses = new ArrayList<>();

    private Consumer<VirtualNode> atFirstPause = _ -> {};
    private final Set<VirtualNode> preparing = new HashSet<>();
    private Consumer<VirtualNode> atFirstPreparation = _ -> {};
    private final List<Long> pausedCommits = new ArrayList<>();
    private final Set<Duration> turns = new HashSet<>();
    private Consumer<VirtualNode> atPausedCommit = _ -> {};
    private final List<VirtualNode> syncs = new ArrayList<>();
    private final VirtualNetwork network =
            new Simulation(1, List.of(this::performed)).network(4, INTERVAL, Treasury.allocations());
    private List<Transaction> payments = List.of();
    private long height;

    @BeforeEach
    void finalizePayments() {
        network.startAll();
        network.await(INTERVAL.multipliedBy(2), () -> network.reached(1), "the first block is decided");
        height = network.height() + 1;
        Treasury treasury = new Treasury(network);
        payments = Stream.generate(() -> treasury.pay(1, OUTPUTS)).limit(2 * SLICES).toList();
        for (Transaction payment : payments) {
            network.node(0).deliver(new NodeEvent.Submitted(0, payment));
            // All of them are final, and old enough, when the pause after the first block ends.
            network.run(Duration.ofMillis(400));
        }
    }

    @Test
    void eachNodeValidatesEachSliceOnce() {
        assertThat(awaitBlock().certificate().round()).isZero();
        assertThat(network.nodes())
                .allSatisfy(node -> assertThat(Collections.frequency(pauses, node)).isEqualTo(SLICES - 1));
    }

    @Test
    void aTimeoutBetweenTwoSlicesCausesNoNilVote() {
        NodeTimer timeout = new NodeTimer.Consensus(new ConsensusTimeout(height, 0, ConsensusTimeout.Kind.PROPOSE));
        atFirstPause = node -> node.deliver(new NodeEvent.TimerFired(timeout));

        assertThat(awaitBlock().certificate().round()).isZero();
        assertThat(pauses).containsExactlyInAnyOrderElementsOf(network.nodes());
    }

    @Test
    void theBlockIsDecidedAfterEachNodeHasCrashedBetweenTwoSlices() {
        atFirstPause =
                node ->
                        network.after(
                                Duration.ZERO,
                                () -> {
                                    // If the proposal were lost too, a later leader could rightly
                                    // propose no
                                    // payments.
                                    network.links().shutDown(node);
                                    node.crash();
                                    network.start(node);
                                });

        awaitBlock();

        assertThat(network.nodes()).allMatch(node -> node.incarnation() > 1);
    }

    @Test
    void theBlockIsCommittedAfterEachNodeHasCrashedBetweenDecisionAndCommit() {
        atFirstPreparation =
                node -> {
                    assertThat(node.height()).isLessThan(height);
                    node.crash();
                    network.start(node);
                };

        awaitBlock();

        assertThat(network.nodes()).filteredOn(node -> node.incarnation() > 1).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void theVotersTakeTurnsToCommitOnlyTheBlockWithPayments() {
        awaitBlock();
        network.await(INTERVAL.multipliedBy(2), () -> network.reached(height + 1), "an empty block follows");

        assertThat(pausedCommits).isEqualTo(Collections.nCopies(4, height));
        assertThat(turns).hasSize(4);
    }

    @Test
    void theBlockIsCommittedAfterEachNodeHasCrashedInThePause() {
        atPausedCommit =
                node -> {
                    if (node.incarnation() == 1) {
                        assertThat(node.height()).isLessThan(height);
                        node.crash();
                        network.start(node);
                    }
                };

        awaitBlock();

        assertThat(network.nodes()).filteredOn(node -> node.incarnation() > 1).hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void precommitsThatArriveBetweenDecisionAndCommitAreInTheCertificate() {
        assertThat(awaitBlock().certificate().signatures()).hasSize(4);
        assertThat(preparing).hasSize(4);
    }

    @Test
    void aNodeThatGetsTheCertificateDoesNotDownloadTheBlockAgain() {
        VirtualNode deaf = network.leader(1);
        network.conditions().drop((_, to, message) -> to == deaf && message instanceof ConsensusMessage.BlockVote);
        syncs.clear();

        awaitBlock();

        assertThat(syncs).isEmpty();
    }

    private void performed(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeAction.PrepareCommit && preparing.add(node)) {
            network.after(Duration.ZERO, () -> atFirstPreparation.accept(node));
        }
        if (effect instanceof NodeEffect.Arm(NodeTimer.CommitDue(long paused), Duration delay)) {
            turns.add(delay);
            pausedCommits.add(paused);
            network.after(Duration.ZERO, () -> atPausedCommit.accept(node));
        }
        if (effect instanceof NodeReport.SyncStarted) {
            syncs.add(node);
        }
        if (effect instanceof NodeEffect.Arm(NodeTimer.ValidationDue _, _)) {
            if (!pauses.contains(node)) {
                atFirstPause.accept(node);
            }
            pauses.add(node);
        }
    }

    private CertifiedBlock awaitBlock() {
        network.await(INTERVAL.multipliedBy(2), () -> network.reached(height), "the block is decided");
        CertifiedBlock block = network.node(0).block(height).orElseThrow();
        assertThat(block.block().transactions()).containsAll(payments);
        return block;
    }
}
