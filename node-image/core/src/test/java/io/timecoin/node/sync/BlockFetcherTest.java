package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.SyncEffect.Arm;
import io.timecoin.node.sync.SyncEffect.Disconnect;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.RequestStatus;
import io.timecoin.node.sync.SyncTimer.BlocksArrived;
import io.timecoin.node.sync.SyncTimer.RequestExpired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which blocks are requested from which peer. */
class BlockFetcherTest extends SyncFixture {
    @Test
    void fetchesRangeByRangeOnAClaimThatIsNeverATarget() {
        sync.peerReady(FIRST, NODE_ONE, false);

        assertThat(sync.claimed(FIRST, 150)).contains(new RequestBlocks(FIRST, 1, 101));
        assertThat(sync.isBehind()).isFalse();

        sync.received(FIRST, blocks(1, 101));
        assertThat(sync.timerFired(new BlocksArrived()))
                .contains(new RequestBlocks(FIRST, 102, 202), new RequestStatus(FIRST));
        assertThat(appended).hasSize(101);
    }

    @Test
    void aClaimantThatSkipsTheNextBlockIsBlamedAndNotAskedAgain() {
        sync.peerReady(FIRST, NODE_ONE, false);
        sync.claimed(FIRST, 1_000);

        assertThat(sync.received(FIRST, blocks(2, 2))).singleElement().isInstanceOf(SyncEffect.Disconnect.class);
    }

    @Test
    void aFalseClaimDelaysNoProvenBlock() {
        sync.peerReady(FIRST, NODE_ONE, false);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.claimed(FIRST, 1_000_000);

        assertThat(sync.proved(SECOND, 2)).contains(new RequestBlocks(SECOND, 1, 2));
    }

    @Test
    void aClaimantThatLaterProvesOneBlockDelaysNoOther() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.claimed(FIRST, 1_000);
        sync.committed(1);
        sync.proved(FIRST, 1);

        assertThat(sync.proved(SECOND, 2)).contains(new RequestBlocks(SECOND, 2, 2));
    }

    @Test
    void theLongTimeoutOfAFaultyPeerDelaysNoBlockThatABetterPeerProves() {
        connectBothAndLetTheFirstTimeOut();
        assertThat(sync.proved(FIRST, 1)).contains(new RequestBlocks(FIRST, 1, 1));

        assertThat(sync.proved(SECOND, 1)).contains(new RequestBlocks(SECOND, 1, 1));
    }

    @Test
    void theLongTimeoutOfAFaultyPeerDelaysNoBlockThatABetterPeerClaims() {
        connectBothAndLetTheFirstTimeOut();
        assertThat(sync.claimed(FIRST, 500)).contains(new RequestBlocks(FIRST, 1, 101));

        assertThat(sync.claimed(SECOND, 500)).contains(new RequestBlocks(SECOND, 1, 101));
    }

    private void connectBothAndLetTheFirstTimeOut() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, 1);
        sync.timerFired(new RequestExpired(FIRST, 1));
    }

    @Test
    void bypassingAStallingPeerRequestsNoBlockThatHasArrived() {
        connectBothAt(404);
        receive(SECOND, blocks(102, 202));
        receive(SECOND, blocks(203, 303));
        receive(SECOND, blocks(304, 404));

        assertThat(receive(SECOND, blocks(1, 4)))
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(SECOND, 5, 101));
    }

    @Test
    void sharesMissingRangesAmongPeersAndAppendsInOrder() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);

        assertThat(sync.proved(FIRST, 150)).contains(new RequestBlocks(FIRST, 1, 101));
        assertThat(sync.proved(SECOND, 150)).contains(new RequestBlocks(SECOND, 102, 150));
        receive(SECOND, blocks(102, 150));
        assertThat(appended).isEmpty();

        receive(FIRST, blocks(1, 101));
        assertThat(appended).containsExactlyElementsOf(LongStream.rangeClosed(1, 150).boxed().toList());
        assertThat(sync.isBehind()).isFalse();
    }

    @Test
    void asksForTheNextBlocksBeforeItChecksThoseThatCame() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 150);

        List<SyncEffect> effects = sync.received(FIRST, blocks(1, 101));

        assertThat(effects)
                .contains(new RequestBlocks(FIRST, 102, 150))
                .contains(new Arm(new BlocksArrived(), Duration.ZERO));
        assertThat(appended).isEmpty();
        sync.timerFired(new BlocksArrived());
        assertThat(appended).hasSize(101);
    }

    @Test
    void asksForTheRestWhenAPeerAnswersWithFewerBlocks() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 10);

        List<SyncEffect> effects = receive(FIRST, blocks(1, 4));

        assertThat(appended).containsExactly(1L, 2L, 3L, 4L);
        assertThat(effects).contains(new RequestBlocks(FIRST, 5, 10));
    }

    @Test
    void asksAnotherPeerWhenOneDoesNotAnswerInTime() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, 5);
        sync.proved(SECOND, 5);

        List<SyncEffect> effects = sync.timerFired(new RequestExpired(FIRST, 1));

        assertThat(effects).contains(new RequestBlocks(SECOND, 1, 5));
        assertThat(receive(FIRST, blocks(1, 5))).isEmpty();
        assertThat(appended).isEmpty();
    }

    @Test
    void givesAPeerOnASlowLinkMoreTimeWithEachRequestThatExpired() {
        sync.peerReady(FIRST, NODE_ONE, true);
        RequestExpired expiry = new RequestExpired(FIRST, 1);

        for (int seconds : new int[] {5, 10, 20, 40, 80, 80}) {
            assertThat(sync.proved(FIRST, 5)).contains(new SyncEffect.Arm(expiry, Duration.ofSeconds(seconds)));
            sync.timerFired(expiry);
        }
    }

    @Test
    void ignoresATimerOfARequestThatWasAnswered() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 5);
        receive(FIRST, blocks(1, 5));

        assertThat(sync.timerFired(new RequestExpired(FIRST, 1))).isEmpty();
    }

    @Test
    void blamesThePeerWhoseBlockDoesNotFollowAndAsksAnother() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, 2);
        sync.proved(SECOND, 2);

        List<SyncEffect> effects = receive(FIRST, List.of(block(1, -1), block(2, 0)));

        assertThat(effects)
                .contains(new Disconnect(FIRST, "its certificate is not valid"))
                .contains(new RequestBlocks(SECOND, 1, 2));
        assertThat(appended).isEmpty();
    }

    @Test
    void takesNoBlocksThatItDidNotAskFor() {
        sync.peerReady(FIRST, NODE_ONE, true);

        assertThat(receive(FIRST, blocks(1, 3))).isEmpty();

        assertThat(appended).isEmpty();
    }

    @Test
    void asksAnotherPeerWhenAConnectionEnds() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, 3);
        sync.proved(SECOND, 3);

        assertThat(sync.peerGone(FIRST)).contains(new RequestBlocks(SECOND, 1, 3));
    }

    @Test
    void asksAnotherAsWellWhenOneHoldsUpTheOthers() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(FIRST, 1_000);
        sync.proved(SECOND, 1_000);
        receive(SECOND, blocks(102, 202));
        receive(SECOND, blocks(203, 303));

        List<SyncEffect> effects = receive(SECOND, blocks(304, 404));

        assertThat(effects).contains(new RequestBlocks(SECOND, 1, 101));
        receive(SECOND, blocks(1, 101));
        assertThat(appended).hasSize(404);
    }

    @Test
    void remembersWhoWasAtFaultWhenItComesBackOverAnotherConnection() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 5);
        sync.timerFired(new RequestExpired(FIRST, 1));
        sync.peerGone(FIRST);
        ConnectionId again = new ConnectionId(0);
        sync.peerReady(again, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.proved(again, 5);
        sync.peerGone(again);

        assertThat(sync.proved(SECOND, 5)).contains(new RequestBlocks(SECOND, 1, 5));
    }

    @Test
    void asksForAHundredAndOneBlocksAtMostAndNoMoreThanFourRangesAhead() {
        List<RequestBlocks> asked = new ArrayList<>();
        for (int peer = 1; peer <= 8; peer++) {
            ConnectionId connection = new ConnectionId(peer);
            sync.peerReady(connection, NodeId.fromHex("%02x".formatted(peer).repeat(32)), true);
            sync.proved(connection, 10_000).stream()
                    .filter(RequestBlocks.class::isInstance)
                    .map(RequestBlocks.class::cast)
                    .forEach(asked::add);
        }

        assertThat(asked)
                .containsExactly(
                        new RequestBlocks(new ConnectionId(1), 1, 101),
                        new RequestBlocks(new ConnectionId(2), 102, 202),
                        new RequestBlocks(new ConnectionId(3), 203, 303),
                        new RequestBlocks(new ConnectionId(4), 304, 404));
    }

    @Test
    void aSlowPeerIsNotBlamedForAnsweringBothAnExpiredRequestAndItsRepetition() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 150);
        sync.timerFired(new RequestExpired(FIRST, 1));
        sync.proved(FIRST, 150);
        receive(FIRST, blocks(1, 101));

        assertThat(receive(FIRST, blocks(1, 101))).isEmpty();

        receive(FIRST, blocks(102, 150));
        assertThat(appended).hasSize(150);
    }

    @Test
    void asksForNothingAheadWhileFullBlocksWaitButAlwaysForTheNextBlock() {
        connectBothAt(600);

        assertThat(receive(SECOND, List.of(fullBlock(102))))
                .as("the first peer's answer may be as large")
                .noneMatch(RequestBlocks.class::isInstance);

        assertThat(receive(FIRST, List.of(fullBlock(1))))
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(SECOND, 2, 101));
    }

    @Test
    void blocksBeyondTheByteBudgetAreDroppedAndFetchedInTheirTurn() {
        connectBothAt(105);
        receive(SECOND, LongStream.rangeClosed(102, 105).mapToObj(SyncFixture::fullBlock).toList());

        List<SyncEffect> effects = receive(FIRST, blocks(1, 101));

        assertThat(appended).hasSize(103);
        assertThat(effects)
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(FIRST, 104, 105));
    }

    @Test
    void anAnswerToARequestOnAReplacedConnectionIsNotHeldAgainstThePeer() {
        ConnectionId kept = new ConnectionId(3);
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 150);
        sync.peerGone(FIRST);
        sync.peerReady(kept, NODE_ONE, true);
        sync.proved(kept, 150);

        // Both requests for these blocks are answered, and both answers count as the kept
        // connection's.
        assertThat(receive(kept, blocks(1, 101)))
                .contains(new Arm(new RequestExpired(kept, 102), SyncSettings.DEFAULT.requestTimeout()));
        assertThat(receive(kept, blocks(1, 101))).isEmpty();

        receive(kept, blocks(102, 150));
        assertThat(appended).hasSize(150);
    }

    @Test
    void aPeerThatLeftNoRequestUnansweredIsBlamedForOtherBlocksAfterItReconnects() {
        ConnectionId again = new ConnectionId(3);
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 5);
        receive(FIRST, blocks(1, 5));
        sync.peerGone(FIRST);
        sync.peerReady(again, NODE_ONE, true);
        sync.proved(again, 10);

        assertThat(receive(again, blocks(1, 5))).hasAtLeastOneElementOfType(Disconnect.class);
    }

    @Test
    void aProvenPeerThatSkipsTheStartOfItsRangeLosesItToAnother() {
        connectBothAt(100);

        assertThat(receive(FIRST, blocks(100, 100)))
                .hasAtLeastOneElementOfType(Disconnect.class)
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(SECOND, 1, 100));
    }

    @Test
    void anAnswerWithAGapIsNotUsed() {
        connectBothAt(100);

        assertThat(receive(FIRST, List.of(block(1, 0), block(100, 0))))
                .hasAtLeastOneElementOfType(Disconnect.class)
                .contains(new RequestBlocks(SECOND, 1, 100));
    }

    @Test
    void aPeerThatMayAnswerLateGainsNoTimeByAnswersThatSkipBlocks() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.proved(FIRST, 100);
        sync.peerGone(FIRST);
        connectBothAt(100);

        assertThat(receive(FIRST, blocks(100, 100))).isEmpty();

        assertThat(sync.timerFired(new RequestExpired(FIRST, 1))).contains(new RequestBlocks(SECOND, 1, 100));
    }

    @Test
    void aPeerThatAnswersOneBlockAtATimeLosesItsTurn() {
        connectBothAt(100);

        assertThat(receive(FIRST, blocks(1, 1)))
                .doesNotHaveAnyElementsOfTypes(Disconnect.class)
                .filteredOn(RequestBlocks.class::isInstance)
                .containsExactly(new RequestBlocks(SECOND, 2, 100));
    }

    @Test
    void aPrunedPeerServesTheBlocksThatItHas() {
        sync.peerReady(FIRST, NODE_ONE, true);
        sync.peerReady(SECOND, NODE_TWO, true);
        sync.prunedBelow(FIRST, 50);
        assertThat(sync.proved(FIRST, 100)).isEmpty();
        sync.proved(SECOND, 60);

        assertThat(receive(SECOND, blocks(1, 60))).contains(new RequestBlocks(FIRST, 61, 100));
        assertThat(receive(FIRST, blocks(61, 100))).doesNotHaveAnyElementsOfTypes(Disconnect.class);
        assertThat(appended).hasSize(100);
    }

    @Test
    void rewardsCountTowardsTheByteBudget() {
        connectBothAt(110);
        List<MasternodeReward> rewards = Collections.nCopies(10_000, new MasternodeReward("x".repeat(84), 0));
        receive(
                SECOND,
                blocks(102, 110).stream()
                        .map(empty ->
                                new CertifiedBlock(
                                        new Block(empty.block().header(), List.of(), rewards), empty.certificate()))
                        .toList());

        receive(FIRST, blocks(1, 101));

        assertThat(appended).as("eight blocks of a megabyte fit").hasSize(109);
    }
}
