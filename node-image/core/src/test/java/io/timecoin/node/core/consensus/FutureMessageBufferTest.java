package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.core.consensus.FutureMessageBuffer.Buffered;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FutureMessageBufferTest {
    private static final ConnectionId HONEST = new ConnectionId(1);
    private static final ConnectionId HOSTILE = new ConnectionId(2);

    private final FutureMessageBuffer early = new FutureMessageBuffer();

    @Test
    void onePeerCannotTakeTheRoomOfAnother() {
        for (int i = 0; i < 100; i++) {
            early.add(HOSTILE, 5, vote(5));
        }
        early.add(HONEST, 5, vote(5));

        List<Buffered> taken = early.take(5);

        assertThat(taken).hasSize(FutureMessageBuffer.PER_CONNECTION + 1);
        assertThat(taken).filteredOn(message -> message.from().equals(HONEST)).hasSize(1);
    }

    @Test
    void messagesOfTheNextHeightDoNotPushOutThoseOfThisOne() {
        early.add(HONEST, 5, vote(5));
        early.add(HOSTILE, 6, vote(6));

        assertThat(early.take(5)).hasSize(1);
        assertThat(early.take(6)).hasSize(1);
    }

    @Test
    void ofProposalsWhichMayBeLargeEachPeerHasOne() {
        early.add(HOSTILE, 5, proposal(5));
        early.add(HOSTILE, 5, proposal(5));
        early.add(HOSTILE, 5, vote(5));

        assertThat(early.take(5)).hasSize(2);
    }

    @Test
    void ofCertificatesWhichMayBeLargeEachPeerHasOne() {
        BlockCommit certificate = new BlockCommit(Hash.ZERO, 5, List.of(), Optional.empty());
        early.add(HOSTILE, 5, certificate);
        early.add(HOSTILE, 5, certificate);
        early.add(HOSTILE, 5, proposal(5));

        assertThat(early.take(5)).hasSize(2);
    }

    @Test
    void aProposalThatIsLargerThanAnyBlockIsNotKept() {
        MasternodeReward padding = new MasternodeReward("x".repeat(BlockRules.MAX_BLOCK_BYTES), 0);
        Block padded = new Block(proposal(5).block().header(), List.of(), List.of(padding));

        early.add(HOSTILE, 5, new BlockProposal(padded, "", Bytes.EMPTY, 0, Optional.empty()));

        assertThat(early.take(5)).isEmpty();
    }

    @Test
    void whatThePastOrAClosedConnectionLeftIsForgotten() {
        early.add(HONEST, 5, vote(5));
        early.add(HONEST, 7, vote(7));
        early.add(HOSTILE, 7, vote(7));
        early.removeConnection(HOSTILE);

        assertThat(early.take(5)).isEmpty();
        assertThat(early.take(7)).hasSize(1);
        assertThat(early.take(7)).isEmpty();
    }

    private static BlockVote vote(long height) {
        return new BlockVote(Hash.ZERO, height, "", Bytes.EMPTY, false, Optional.empty());
    }

    private static BlockProposal proposal(long height) {
        Block block = new Block(new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, 0, 0), List.of(), List.of());
        return new BlockProposal(block, "", Bytes.EMPTY, 0, Optional.empty());
    }
}
