package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.accounts.BufferAccounts;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.core.consensus.FutureMessageBuffer.Buffered;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FutureMessageBufferTest {
    private static final ConnectionId HONEST = new ConnectionId(1);
    private static final ConnectionId HOSTILE = new ConnectionId(2);

    private final FutureMessageBuffer early = new FutureMessageBuffer(new BufferAccounts(_ -> true, _ -> false));

    @Test
    void onePeerCannotTakeTheRoomOfAnother() {
        for (int i = 0; i < 2 * BufferAccounts.SIGNATURES; i++) {
            early.add(HOSTILE, 5, vote(5));
        }
        early.add(HONEST, 5, vote(5));

        List<Buffered> taken = early.take(5);

        assertThat(taken).hasSize(BufferAccounts.SIGNATURES + 1);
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
    void largeProposalsAreChargedByTheirHeap() {
        early.add(HONEST, 5, vote(5));
        for (int i = 0; i < 10; i++) {
            early.add(HOSTILE, 5, proposal(5));
        }

        assertThat(early.take(5)).extracting(Buffered::from).containsExactly(HONEST, HOSTILE);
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
        Transaction wide =
                new Transaction(1, List.of(), Collections.nCopies(240_000, new TxOutput(0, Bytes.EMPTY)), 0, 0);
        Block block = new Block(new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, 0, 0), List.of(wide), List.of());
        return new BlockProposal(block, "", Bytes.EMPTY, 0, Optional.empty());
    }
}
