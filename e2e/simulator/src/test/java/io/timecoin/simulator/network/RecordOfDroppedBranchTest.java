package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A voter has missed a rewind, and its signing record holds a vote of the dropped branch (consensus.md, Persist before
 * send).
 */
class RecordOfDroppedBranchTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    private final VirtualNetwork network = new VirtualNetwork(4, 1, (_, _) -> {}, AdmissionRule.CLOSED, List.of());
    private final VirtualNode missed = network.node(0);
    private final VirtualNode silent = network.node(3);
    private final List<VirtualNode> rewound = network.nodes().subList(1, 4);
    private VirtualDisk backup;
    private long recorded;

    @BeforeEach
    void rewindAllButOne() {
        network.nodes().forEach(VirtualNode::exemptFromLiveness);
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        backup = silent.disk().snapshot();
        network.await(SOON, () -> network.reached(8), "blocks to drop");
        rewound.forEach(VirtualNode::crash);
        network.await(SOON, () -> record().height() > missed.height() && !record().votes().isEmpty(), "it votes alone");
        missed.crash();
        recorded = record().height();
        rewound.forEach(this::rewind);
    }

    @Test
    void afterAResyncItSaysThatItTakesNoPartAtThatHeightAndVotesAgainAfterwards() {
        missed.disk().clearBlocks();

        haltBelowTheRecordedHeight();

        assertThat(missed.height()).isEqualTo(recorded - 1);
        assertThat(missed.status().readiness().ready()).isFalse();
        assertThat(missed.status().readiness().reason()).contains("signs again after height " + recorded);
        network.conditions().stopDropping();
        network.await(SOON, () -> network.reached(recorded + 1), "the others continue");
        silent.crash();
        network.await(SOON, () -> missed.height() > recorded + 3, "it completes the quorum");
    }

    @Test
    void afterARestoreWithRewindItCompletesTheQuorumAtOnce() {
        rewind(missed);

        haltBelowTheRecordedHeight();

        assertThat(missed.height()).isGreaterThan(recorded);
    }

    @Test
    void aKeyWithoutASeatAtThatHeightFollowsTheChain() {
        VirtualNode unseated = network.add(network.keys().signer("seated on the dropped branch"));
        unseated.disk().write(List.of(new Write.SaveRecord(record().toBytes())));
        rewound.forEach(network::start);

        network.start(unseated);

        network.await(SOON, () -> unseated.height() > recorded, "it follows");
    }

    private void haltBelowTheRecordedHeight() {
        network.conditions()
                .drop((from, _, message) ->
                        from == silent && message instanceof BlockVote vote && vote.height() >= recorded);
        rewound.forEach(network::start);
        network.await(SOON, () -> silent.height() >= recorded - 1, "the new branch");
        network.start(missed);
        network.run(SOON);
    }

    private void rewind(VirtualNode node) {
        node.disk().restore(backup);
        node.disk().rewind();
    }

    private ConsensusRecord record() {
        return missed.disk().record().orElseThrow();
    }
}
