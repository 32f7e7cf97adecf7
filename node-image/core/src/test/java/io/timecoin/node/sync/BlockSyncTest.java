package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.RequestStatus;
import io.timecoin.node.sync.SyncTimer.BlocksArrived;
import io.timecoin.node.sync.SyncTimer.InitialQueryExpired;
import io.timecoin.node.sync.SyncTimer.RequestExpired;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The target height, and when the node counts as caught up. */
class BlockSyncTest extends SyncFixture {
    @Test
    void stopsAskingWhenAQuorumIncludingItselfAnsweredThatNobodyIsAhead() {
        sync.start();
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);

        sync.proved(FIRST, 0);
        assertThat(sync.isQueryingHeights()).isTrue();

        sync.proved(SECOND, 0);
        assertThat(sync.isQueryingHeights()).isFalse();
    }

    @Test
    void doesNotCountThoseWhoAreNoMembers() {
        sync.start();
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, false);

        sync.proved(FIRST, 0);
        sync.proved(SECOND, 0);

        assertThat(sync.isQueryingHeights()).isTrue();
    }

    @Test
    void aVoterThatHasHeardAQuorumTakesNoTargetFromAnUnknownPeer() {
        ConnectionId unknownPeer = new ConnectionId(3);
        connectBothAt(0);
        sync.peerReady(unknownPeer, NodeId.fromHex("03".repeat(NodeId.LENGTH)), false);

        sync.proved(unknownPeer, 500);

        assertThat(sync.isBehind()).isFalse();
    }

    @Test
    void goesOnWithoutAnswersWhenItAskedLongEnough() {
        sync.start();

        sync.timerFired(new InitialQueryExpired());

        assertThat(sync.isQueryingHeights()).isFalse();
        assertThat(sync.isBehind()).isFalse();
    }

    @Test
    void asksEachPeerForItsHeightWhenItConnects() {
        assertThat(sync.peerReady(FIRST, NODE_ONE, true)).containsExactly(new RequestStatus(FIRST));
    }

    @Test
    void forgetsWhatConsensusCommittedMeanwhile() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 1);

        sync.committed(1);
        receive(FIRST, blocks(1, 1));

        assertThat(appended).isEmpty();
        assertThat(sync.isBehind()).isFalse();
    }

    @Test
    void takesNoPartBelowATrustedHeight() {
        BlockSync wary =
                new BlockSync(
                        SyncSettings.DEFAULT.withTrusted(Optional.of(new Checkpoint(7, Hash.ZERO))),
                        0,
                        QUORUM_OF_FOUR,
                        true,
                        this::append,
                        NOTHING_BELOW,
                        nothingLost());
        wary.start();
        wary.timerFired(new InitialQueryExpired());

        assertThat(wary.target()).isEqualTo(7);
        assertThat(wary.isBehind()).isTrue();
        wary.peerReady(FIRST, NODE_ONE, true);
        assertThat(wary.proved(FIRST, 7)).contains(new RequestBlocks(FIRST, 1, 7));
        wary.received(FIRST, blocks(1, 7));
        wary.timerFired(new BlocksArrived());
        assertThat(wary.isBehind()).isFalse();
    }

    @Test
    void afterEveryPeerHasTimedOutItIsStillBehindAndHasHeardNoQuorum() {
        connectBothAt(600);
        sync.timerFired(new InitialQueryExpired());

        sync.timerFired(new RequestExpired(FIRST, 1));
        sync.timerFired(new RequestExpired(SECOND, 102));

        assertThat(sync.isBehind()).isTrue();
        assertThat(sync.hasCaughtUp()).isFalse();
        assertThat(sync.hasQuorumResponded()).isFalse();
        assertThat(sync.proved(FIRST, 600)).contains(new RequestBlocks(FIRST, 1, 101));
        sync.proved(SECOND, 600);
        assertThat(sync.hasQuorumResponded()).isTrue();
    }

    @Test
    void aPeerThatWithholdsItsHeadDoesNotKeepTheNodeFromVotingOnIt() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 3);
        receive(FIRST, blocks(1, 2));

        sync.timerFired(new RequestExpired(FIRST, 3));

        assertThat(sync.isBehind()).isFalse();
    }

    @Test
    void whatFormerVotersSignedIsNoTargetOnceItsPeerHasTimedOut() {
        sync.peerReady(FIRST, NODE_ONE, false);
        sync.proved(FIRST, 1_000_000);
        sync.timerFired(new RequestExpired(FIRST, 1));

        sync.membersChanged(QUORUM_OF_FOUR, true, Set.of(NODE_TWO));
        sync.committed(1);

        assertThat(sync.isBehind()).isFalse();
    }
}
