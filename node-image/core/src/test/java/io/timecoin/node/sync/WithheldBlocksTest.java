package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.RequestStatus;
import io.timecoin.node.sync.SyncTimer.InitialQueryExpired;
import io.timecoin.node.sync.SyncTimer.RequestExpired;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a voter of four does while peers show certificates and send no blocks (consensus.md, Withheld blocks). */
class WithheldBlocksTest extends SyncFixture {
    private static final ConnectionId FAULTY = new ConnectionId(3);
    private static final NodeId FAULTY_NODE = NodeId.fromHex("03".repeat(NodeId.LENGTH));
    private static final Set<NodeId> VOTERS = Set.of(NODE_ONE, NODE_TWO, FAULTY_NODE);

    @BeforeEach
    void connectAVoterThatServesNothing() {
        sync.timerFired(new InitialQueryExpired());
        sync.peerReady(FAULTY, FAULTY_NODE, true);
        sync.prunedBelow(FAULTY, Long.MAX_VALUE);
    }

    @Test
    void theNextHeightIsDecidedAfterOneTimeout() {
        connectBothAt(0);
        sync.proved(FAULTY, 1);
        assertThat(sync.mayDecideNext()).isFalse();

        sync.stillLacksBlocks(0);

        assertThat(sync.mayDecideNext()).isTrue();
        assertThat(sync.proved(FIRST, 1)).contains(new RequestBlocks(FIRST, 1, 1));
    }

    @Test
    void aTimeoutInWhichABlockCameDoesNotCount() {
        connectBothAt(0);
        sync.proved(FAULTY, 2);
        sync.committed(1);

        assertThat(sync.stillLacksBlocks(0)).isEmpty();
        assertThat(sync.mayDecideNext()).isFalse();
    }

    @Test
    void twoMissingBlocksAreAwaitedAndTheOthersAskedForTheirHeights() {
        connectBothAt(0);
        sync.proved(FAULTY, 2);

        assertThat(sync.stillLacksBlocks(0)).contains(new RequestStatus(FIRST), new RequestStatus(SECOND));
        assertThat(sync.mayDecideNext()).isFalse();
    }

    @Test
    void aTrustedBlockIsAwaitedEvenIfItIsTheNext() {
        BlockSync wary =
                new BlockSync(
                        SyncSettings.DEFAULT.withTrusted(Optional.of(new Checkpoint(1, Hash.ZERO))),
                        0,
                        QUORUM_OF_FOUR,
                        true,
                        this::append,
                        NOTHING_BELOW,
                        nothingLost());
        wary.timerFired(new InitialQueryExpired());

        wary.stillLacksBlocks(0);

        assertThat(wary.mayDecideNext()).isFalse();
    }

    @Test
    void aVoterThatIsAheadIsNoPartOfAQuorumAtTheHead() {
        sync.proved(FAULTY, 1);
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 0);
        assertThat(sync.hasQuorumResponded()).isTrue();
        assertThat(sync.hasQuorumAtHead()).isFalse();

        sync.peerReady(SECOND, NODE_TWO, true);
        assertThat(sync.hasQuorumAtHead()).isFalse();
        sync.proved(SECOND, 0);

        assertThat(sync.hasQuorumAtHead()).isTrue();
    }

    @Test
    void aRepairedVoterAsksAFullNodeAgainWhoseAnswerWasLost() {
        sync.votesOnlyAbove(7);
        sync.peerReady(FIRST, NODE_ONE, false);

        assertThat(sync.lacksBlocks()).isTrue();
        assertThat(sync.stillLacksBlocks(0)).contains(new RequestStatus(FIRST));
    }

    @Test
    void aWithheldProofDoesNotStopTheDownloadOnAClaim() {
        sync.proved(FAULTY, 1);
        sync.peerReady(FIRST, NODE_ONE, false);

        assertThat(sync.claimed(FIRST, 500)).contains(new RequestBlocks(FIRST, 1, 101));
    }

    @Test
    void aProofOfAnEarlierSetIsForgottenOnlyOnceAQuorumIsAtTheHead() {
        sync.proved(FAULTY, 1_000);
        sync.membersChanged(QUORUM_OF_FOUR, true, VOTERS);
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 0);
        sync.stillLacksBlocks(0);
        assertThat(sync.target()).isEqualTo(1_000);

        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(SECOND, 0);
        sync.stillLacksBlocks(0);

        assertThat(sync.target()).isZero();
    }

    @Test
    void aProofThatThePresentSetConfirmsStays() {
        connectBothAt(0);
        sync.proved(FAULTY, 1_000);
        sync.membersChanged(QUORUM_OF_FOUR, true, VOTERS);
        sync.proved(FAULTY, 50);

        sync.stillLacksBlocks(0);

        assertThat(sync.target()).isEqualTo(50);
    }

    @Test
    void aProofOfALaterBranchIsNoTargetOnceAQuorumIsAtTheHead() {
        sync.provedOnLaterBranch(FAULTY, 1_000);
        connectBothAt(0);
        assertThat(sync.target()).isEqualTo(1_000);

        sync.stillLacksBlocks(0);
        sync.provedOnLaterBranch(FAULTY, 1_000);

        assertThat(sync.target()).isZero();
    }

    @Test
    void aPeerThatKeepsReconnectingLosesItsTurnToOneThatHasTimedOutOnce() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 5);
        sync.timerFired(new RequestExpired(FIRST, 1));
        for (int attempt = 0; attempt < 3; attempt++) {
            sync.peerReady(SECOND, NODE_TWO, true);
            assertThat(sync.proved(SECOND, 5)).contains(new RequestBlocks(SECOND, 1, 5));
            sync.peerGone(SECOND);
        }
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(SECOND, 5);

        assertThat(sync.proved(FIRST, 5)).contains(new RequestBlocks(FIRST, 1, 5));
    }
}
