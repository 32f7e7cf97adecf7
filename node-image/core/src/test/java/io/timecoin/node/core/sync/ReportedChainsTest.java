package io.timecoin.node.core.sync;

import static io.timecoin.node.core.sync.ReportingVoters.HEAD;
import static io.timecoin.node.core.sync.ReportingVoters.NOW;
import static io.timecoin.node.core.sync.ReportingVoters.SEATED;
import static io.timecoin.node.core.sync.ReportingVoters.UNSEATED;
import static io.timecoin.node.core.sync.ReportingVoters.at;
import static io.timecoin.node.core.sync.ReportingVoters.waitingSince;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How many voters a marked node needs before it takes their word (rewind.md, How a rewind works). A peer without a seat
 * never counts.
 */
@ParameterizedClass(name = "{0} voters, with a seat: {1}")
@CsvSource({
    "4, true, 2, 2, 2",
    "6, true, 2, 3, 3",
    "7, true, 3, 3, 4",
    "100, true, 34, 34, 66",
    "4, false, 2, 2, 2",
    "100, false, 2, 2, 2"
})
class ReportedChainsTest {
    private static final ConnectionId FIRST = new ConnectionId(1);
    private static final int UNKNOWN_PEER = UNSEATED + 1;

    private final int size;
    private final int believed;
    private final int blocking;
    private final int waiting;
    private final ReportingVoters node;

    /**
     * @param believed the voters whose word the node takes
     * @param blocking the unmarked voters that end the rewind
     * @param waiting the other marked voters with which it disregards a reported rewind block
     */
    ReportedChainsTest(int size, boolean hasSeat, int believed, int blocking, int waiting) {
        this.size = size;
        this.believed = believed;
        this.blocking = blocking;
        this.waiting = waiting;
        this.node = ReportingVoters.marked(size, hasSeat ? SEATED : UNSEATED);
    }

    @Test
    void itSyncsTowardsAHeightThatEnoughReport() {
        assertThreshold(
                believed,
                at(HEAD + 5, Branch.ORIGINAL),
                () -> node.reported.syncableHeight(FIRST, HEAD + 5, NOW) > HEAD);
    }

    @Test
    void itAcceptsABlockOfABranchThatEnoughReport() {
        Block block = new Block(new BlockHeader(1, HEAD + 1, Hash.ZERO, Hash.ZERO, 0, 0), List.of(), List.of());
        CertifiedBlock next =
                new CertifiedBlock(block, new CommitCertificate(HEAD + 1, 0, block.hash(), Hash.ZERO, List.of()));
        node.hearFirst(believed, at(HEAD + 1, new Branch(HEAD + 1, 1_000)));
        assertThat(node.reported.faultOf(next, NOW)).as("if they report another").isPresent();

        assertThreshold(believed, at(HEAD + 1, Branch.ORIGINAL), () -> node.reported.faultOf(next, NOW).isEmpty());
    }

    @Test
    void itAdoptsAnEarlierStartThatEnoughReport() {
        assertThreshold(believed, waitingSince(NOW.minusSeconds(60)), () -> node.reported.earlierStart().isPresent());
    }

    @Test
    void itEndsTheRewindIfEnoughContinueWithoutOne() {
        assertThreshold(blocking, at(HEAD, Branch.ORIGINAL), node.reported::continueWithoutRewind);
    }

    @Test
    void itIsNotLeftBehindWhileEnoughWaitToo() {
        node.hear(size - 1, at(HEAD + 1, new Branch(HEAD + 1, 1_000)));

        assertThreshold(waiting, waitingSince(NOW), () -> !node.reported.isLeftBehind());
    }

    @Test
    void oneVoterSufficesOnlyForARewindBlockThatWasBuiltSinceTheStart() {
        node.hear(1, at(HEAD + 1, new Branch(HEAD + 1, NOW.toEpochMilli() - 1)));
        assertThat(node.reported.syncableHeight(FIRST, HEAD + 1, NOW)).isEqualTo(HEAD);

        node.hear(1, at(HEAD + 1, new Branch(HEAD + 1, NOW.toEpochMilli())));

        assertThat(node.reported.syncableHeight(FIRST, HEAD + 1, NOW)).isEqualTo(HEAD + 1);
    }

    private void assertThreshold(int needed, ChainStatus status, BooleanSupplier isConvinced) {
        node.hear(UNKNOWN_PEER, status);
        node.hearFirst(needed - 1, status);
        assertThat(isConvinced.getAsBoolean()).as("one too few").isFalse();

        node.hear(needed, status);

        assertThat(isConvinced.getAsBoolean()).as("just enough").isTrue();
    }
}
