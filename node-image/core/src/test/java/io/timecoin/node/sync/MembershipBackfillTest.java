package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.peers.api.ConnectionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node at height 50 keeps ten blocks. Blocks 2, 4 and 6 changed the membership, and it has lost the last two. */
class MembershipBackfillTest {
    private static final ConnectionId FIRST = SyncFixture.FIRST;
    private static final ConnectionId SECOND = SyncFixture.SECOND;
    private static final Signature VALID = new Signature(Bytes.fromHex("22".repeat(Signature.LENGTH)));
    private static final long HEAD = 50;
    private static final long LOWEST = 41;

    private final List<SyncEffect> effects = new ArrayList<>();
    private boolean keepsCertificates = true;

    private final class Stored implements BlockSource {
        @Override
        public Optional<CertifiedBlock> block(long height) {
            return Optional.of(real(height)).filter(_ -> height == 2);
        }

        @Override
        public Optional<CommitCertificate> certificate(long height) {
            return Optional.of(real(height).certificate()).filter(_ -> keepsCertificates);
        }

        @Override
        public List<Long> membershipChanges(long above, int limit) {
            return List.of(2L, 4L, 6L, 45L);
        }

        @Override
        public List<Long> lostChanges() {
            return List.of(4L, 6L);
        }
    }

    private static CertifiedBlock real(long height) {
        return block(height, Hash.ZERO, VALID);
    }

    private static CertifiedBlock block(long height, Hash parent, Signature signature) {
        Genesis genesis = SyncFixture.GENESIS;
        Block block =
                BlockBuilder.next(
                        genesis, new ChainState(height - 1, parent, 0, UtxoAccumulator.EMPTY), genesis.memberSet());
        return new CertifiedBlock(
                block,
                new CommitCertificate(
                        height,
                        0,
                        block.hash(),
                        Hash.ZERO,
                        List.of(new CommitSignature(SyncFixture.VOTER, signature))));
    }

    /** Starts with two peers that have the blocks from these heights, and passes the stored change. */
    private BlockSync start(long firstFrom, long secondFrom) {
        SyncSettings settings = SyncSettings.DEFAULT.withKeptBlocks(HEAD - LOWEST + 1);
        BlockSync sync =
                new BlockSync(
                        settings,
                        HEAD,
                        2,
                        false,
                        _ -> Optional.empty(),
                        new Backfill(settings, LOWEST, Hash.ZERO, SyncFixture.datesFrom(LOWEST), _ -> Optional.empty()),
                        new MembershipBackfill(
                                settings,
                                new Stored(),
                                new MembershipProof(
                                        SyncFixture.GENESIS, (_, _, signature) -> signature.equals(VALID))));
        sync.peerReady(FIRST, SyncFixture.NODE_ONE, true);
        sync.peerReady(SECOND, SyncFixture.NODE_TWO, true);
        sync.prunedBelow(FIRST, firstFrom);
        sync.prunedBelow(SECOND, secondFrom);
        sync.proved(FIRST, HEAD);
        assertThat(sync.proved(SECOND, HEAD))
                .containsExactly(new SyncEffect.Arm(new SyncTimer.NextChangeDue(), Duration.ZERO));
        timeOut(sync);
        return sync;
    }

    private void take(List<SyncEffect> latest) {
        effects.clear();
        latest.stream().filter(effect -> !(effect instanceof SyncEffect.Arm)).forEach(effects::add);
    }

    private void timeOut(BlockSync sync) {
        take(sync.timerFired(new SyncTimer.NextChangeDue()));
    }

    private void answer(BlockSync sync, ConnectionId from, CertifiedBlock block) {
        take(sync.received(from, List.of(block)));
    }

    private static SyncEffect request(ConnectionId peer, long height) {
        return new SyncEffect.RequestBlocks(peer, height, height);
    }

    private static SyncEffect stored(long height) {
        return new SyncEffect.StoreLostChange(real(height));
    }

    @Test
    void fetchesTheLostChangesInOrderFromAPeerThatHasAllBlocks() {
        BlockSync sync = start(LOWEST, 1);
        assertThat(effects).containsExactly(request(SECOND, 4));
        assertThat(sync.backfillRemaining()).isEqualTo(2);

        answer(sync, SECOND, real(4));
        assertThat(effects).containsExactly(stored(4), request(SECOND, 6));

        answer(sync, SECOND, real(6));
        assertThat(effects).containsExactly(stored(6));
        assertThat(sync.backfillRemaining()).isZero();
    }

    @Test
    void asksPrunedPeersInTurnAndStaysWithTheOneThatAnswers() {
        BlockSync sync = start(LOWEST, LOWEST);
        assertThat(effects).containsExactly(request(FIRST, 4));

        timeOut(sync);
        assertThat(effects).containsExactly(request(SECOND, 4));

        answer(sync, SECOND, real(4));
        assertThat(effects).containsExactly(stored(4), request(SECOND, 6));
    }

    @Test
    void pausesOnceAllWereAskedAndAsksANewPeerAtOnce() {
        BlockSync sync = start(LOWEST, LOWEST);
        timeOut(sync);
        timeOut(sync);
        assertThat(effects).isEmpty();
        assertThat(sync.committed(HEAD + 1)).isEmpty();
        assertThat(sync.hasQuorumResponded()).as("silence is no fault").isTrue();

        ConnectionId third = new ConnectionId(3);
        sync.peerReady(third, NodeId.fromHex("03".repeat(NodeId.LENGTH)), false);
        sync.prunedBelow(third, LOWEST);
        take(sync.proved(third, HEAD));
        assertThat(effects).containsExactly(request(third, 4));

        timeOut(sync);
        take(sync.timerFired(new SyncTimer.ChangeRetryDue()));
        assertThat(effects).containsExactly(request(FIRST, 4));
    }

    @Test
    void takesALateAnswerAndBlamesNobodyForASecondOne() {
        BlockSync sync = start(LOWEST, LOWEST);
        timeOut(sync);

        answer(sync, FIRST, real(4));
        assertThat(effects).containsExactly(stored(4), request(FIRST, 6));

        sync.proved(SECOND, HEAD + 5);
        answer(sync, SECOND, real(4));
        assertThat(effects).isEmpty();
    }

    @Test
    void takesNoBlockThatDiffersFromItsStoredCertificate() {
        BlockSync sync = start(1, 1);

        answer(sync, FIRST, block(4, SyncFixture.GENESIS.hash(), VALID));
        assertThat(effects).isEmpty();

        timeOut(sync);
        assertThat(effects).containsExactly(request(SECOND, 4));
    }

    @Test
    void withoutAStoredCertificateTheVotersOfItsHeightMustHaveSigned() {
        keepsCertificates = false;
        BlockSync sync = start(1, 1);

        answer(sync, FIRST, block(4, Hash.ZERO, new Signature(Bytes.of(new byte[Signature.LENGTH]))));
        assertThat(effects).isEmpty();

        timeOut(sync);
        answer(sync, SECOND, real(4));
        assertThat(effects).startsWith(stored(4));
    }

    @Test
    void takesNothingThatItHasNotAskedFor() {
        BlockSync sync = start(1, 1);

        answer(sync, SECOND, real(4));
        assertThat(effects).isEmpty();
        answer(sync, FIRST, real(6));
        assertThat(effects).isEmpty();
    }
}
