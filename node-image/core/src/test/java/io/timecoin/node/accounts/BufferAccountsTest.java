package io.timecoin.node.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.CommitSignature;
import io.timecoin.node.wire.Message;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BufferAccountsTest {
    private static final ConnectionId LEADER = new ConnectionId(0);
    private static final ConnectionId VOTER = new ConnectionId(1);
    private static final int VOTERS = 100;
    private static final long MEGABYTE = 1 << 20;

    private final BufferAccounts accounts = new BufferAccounts(id -> id.value() < VOTERS, LEADER::equals);
    private final BufferAccounts.Buffer<String> first = accounts.newBuffer();
    private final BufferAccounts.Buffer<String> second = accounts.newBuffer();

    @Test
    void aFullAccountLosesItsOldestMessageInAnyBuffer() {
        first.add(VOTER, "oldest", ofHeap(0));
        first.add(LEADER, "of another", ofHeap(0));
        Collections.nCopies(BufferAccounts.SIGNATURES, "newer").forEach(text -> second.add(VOTER, text, ofHeap(0)));

        assertThat(values(first)).containsExactly("of another");
        assertThat(values(second)).hasSize(BufferAccounts.SIGNATURES);
    }

    @Test
    void aVoterGetsNoFurtherAccountByReconnecting() {
        Set<ConnectionId> open = new HashSet<>();
        BufferAccounts.Buffer<String> buffer = new BufferAccounts(open::contains, _ -> false).newBuffer();

        for (int i = 0; i < 10; i++) {
            ConnectionId connection = new ConnectionId(i);
            open.clear();
            open.add(connection);
            Collections.nCopies(BufferAccounts.SIGNATURES, "vote")
                    .forEach(text -> buffer.add(connection, text, ofHeap(0)));
        }

        assertThat(values(buffer)).hasSize(2 * BufferAccounts.SIGNATURES);
    }

    @Test
    void aThirdOfAHundredVotersEvictNeitherAVoteNorTheLeadersBlock() {
        first.add(LEADER, "block", ofHeap(10 * MEGABYTE));
        first.add(VOTER, "vote", ofHeap(512));

        LongStream.range(2, 35).forEach(faulty -> second.add(new ConnectionId(faulty), "large", ofHeap(2 * MEGABYTE)));

        assertThat(values(first)).containsExactly("block", "vote");
        assertThat(values(second).size() * 2L * MEGABYTE + 10 * MEGABYTE)
                .isLessThanOrEqualTo(BufferAccounts.TOTAL_BYTES);
    }

    @Test
    void unknownPeersShareOneAccountAndTheLargestOfThemGivesWay() {
        first.add(VOTER, "of a voter", ofHeap(2 * MEGABYTE));
        first.add(new ConnectionId(VOTERS), "of a modest peer", ofHeap(512));

        LongStream.rangeClosed(1, 100)
                .forEach(i -> second.add(new ConnectionId(VOTERS + i), "large", ofHeap(MEGABYTE)));

        assertThat(values(first)).containsExactly("of a voter", "of a modest peer");
        assertThat(values(second)).hasSize(21);
    }

    @Test
    void whatIsTakenIsNoLongerCharged() {
        first.add(VOTER, "taken", ofHeap(BufferAccounts.TOTAL_BYTES - MEGABYTE));
        first.take(_ -> true);
        second.add(new ConnectionId(2), "kept", ofHeap(BufferAccounts.TOTAL_BYTES - MEGABYTE));

        assertThat(values(second)).containsExactly("kept");
    }

    @Test
    void aCertificateIsChargedWithEachOfItsSignatures() {
        BlockCommit certificate =
                new BlockCommit(
                        Hash.ZERO, 1, Collections.nCopies(67, new CommitSignature("", Bytes.EMPTY)), Optional.empty());

        first.add(VOTER, "older", certificate);
        first.add(VOTER, "newer", certificate);

        assertThat(values(first)).containsExactly("newer");
    }

    /** Returns a message with one signature that takes a little more than this much heap. */
    private static Message ofHeap(long bytes) {
        Transaction wide =
                new Transaction(1, List.of(), List.of(new TxOutput(0, Bytes.wrap(new byte[(int) bytes]))), 0, 0);
        Block block = new Block(new BlockHeader(1, 1, Hash.ZERO, Hash.ZERO, 0, 0), List.of(wide), List.of());
        return new BlockProposal(block, "", Bytes.EMPTY, 0, Optional.empty());
    }

    private static List<String> values(BufferAccounts.Buffer<String> buffer) {
        return buffer.all().stream().map(BufferAccounts.Held::value).toList();
    }
}
