package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.consensus.ConsensusEvent;
import io.timecoin.node.consensus.Validity;
import io.timecoin.node.core.UnconnectedNode;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.BlockContent;
import io.timecoin.node.finality.api.ClosingPause;
import io.timecoin.node.finality.api.KeyState;
import io.timecoin.node.finality.api.SettleRequest;
import io.timecoin.node.step.Slices;
import io.timecoin.node.wire.FinalityMessage;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a voter proposes and judges closing blocks, and which claims it takes from a peer. */
class ClosingBlockTest {
    private static final BlockTerms SETTLE = BlockTerms.settling(RuleSet.NEWEST);
    private static final Write PAUSE = new Write.Pause(new ClosingPause(1, 1));

    private UnconnectedNode node = new UnconnectedNode(KeyState.caughtUp(true));
    private final Transaction payment = node.payment(0);

    @Test
    void itsPaymentsNeedNoCertificatesAndTheVerdictComesWithAPause() {
        assertThat(verdict(SETTLE, payment)).isInstanceOf(Validity.Valid.class);
        assertThat(node.step.end()).contains(PAUSE);
    }

    @Test
    void itsPaymentsMustBeValid() {
        assertThat(verdict(SETTLE, payment, node.conflictingWith(payment))).isInstanceOf(Validity.Invalid.class);
        assertThat(node.step.end()).doesNotContain(PAUSE);
    }

    @Test
    void aVoterOpposesOneThatOmitsADebtAndPausesAllTheSame() {
        node.approve(payment, 4, 5, 6);

        assertThat(verdict(SETTLE)).isInstanceOf(Validity.Opposed.class);
        assertThat(node.step.end()).contains(PAUSE);
    }

    @Test
    void aKeyWithoutItsLocksOpposesWithoutAPause() {
        node = new UnconnectedNode(KeyState.caughtUp(false));

        assertThat(verdict(SETTLE)).isInstanceOf(Validity.Opposed.class);
        assertThat(node.step.end()).doesNotContain(PAUSE);
    }

    @Test
    void aLeaderSettlesOnRequestInTheFirstThreeRoundsWithItsNewestPayments() {
        node.approve(payment, 4, 5, 6);
        assertThat(BlockTerms.closes(propose(0))).isFalse();

        requestSettle();

        assertThat(IntStream.range(0, 4).mapToObj(this::propose).map(block -> BlockTerms.closes(block)))
                .containsExactly(true, true, true, false);
        assertThat(propose(1).transactions()).contains(payment);
    }

    @Test
    void aLeaderRepeatsTheMotionForWhichItHasPaused() {
        verdict(SETTLE);

        assertThat(BlockTerms.of(propose(1))).contains(SETTLE);
    }

    @Test
    void aVoterDrainsWhileItWantsAClosingBlock() {
        requestSettle();

        node.rules.recheck();

        assertThat(node.finality.state().lockStatus().closing()).isTrue();
    }

    @Test
    void onlyTheClaimsOfAQuorumOfTheCurrentSetAreAProof() {
        show(1, voter -> node.claim(payment.txid(), voter), 4, 5);
        show(1, voter -> node.claim(payment.txid(), voter), 0, 4, 5);
        show(1, voter -> node.approval(payment, 1, voter), 4, 5, 6);
        show(
                0,
                voter ->
                        ApprovalBatch.sign(
                                node.chain.chainId(), 0, List.of(), List.of(payment.txid()), node.key(voter)),
                0,
                1,
                2);
        assertThat(node.finality.state().contents().hasProof(payment.txid())).isFalse();

        show(1, voter -> node.claim(payment.txid(), voter), 4, 5, 6);

        assertThat(node.finality.state().contents().hasProof(payment.txid())).isTrue();
        assertThat(node.finality.state().isCertified(payment.txid())).isFalse();
    }

    /** Closing a connection can commit a buffered block in the middle of a step. */
    @Test
    void approvalsOfTwoSetsMakeNoCertificateBeforeFinalityHasSeenTheBlock() {
        node.approve(payment, 4, 5);
        Block closing = node.chain.buildNext(BlockKind.SCHEDULED, SETTLE, new BlockContent(List.of(), 0));
        Hash utxo = node.chain.digestsAfter(List.of(closing)).orElseThrow().getFirst();
        CertifiedBlock decided =
                new CertifiedBlock(closing, new CommitCertificate(1, 0, closing.hash(), utxo, List.of()));
        assertThat(node.chain.commit(decided, node.finality.state().contents())).isEmpty();

        node.receive(FinalityWire.toWire(node.approval(payment, 2, 6)));

        assertThat(node.finality.state().isCertified(payment.txid())).isFalse();
    }

    private Block propose(int round) {
        return node.rules.buildNext(round, BlockKind.SCHEDULED, Duration.ZERO);
    }

    private void show(long set, Function<Integer, ApprovalBatch> signed, Integer... voters) {
        List<Approval> claims =
                Stream.of(voters).map(signed).map(batch -> new ApprovalBatch.Entry(batch, 0).approval()).toList();
        node.receive(
                new FinalityMessage.FinalityProofs(
                        List.of(FinalityWire.toWire(payment, new ClaimCertificate(payment.txid(), set, claims)))));
    }

    private void requestSettle() {
        node.receive(FinalityWire.toWire(node.claim(SettleRequest.FROZEN_COIN.txid(), 4)));
    }

    private Validity verdict(BlockTerms terms, Transaction... content) {
        BlockValidator validator =
                new BlockValidator(node.chain, node.finality, node::judge, Slices.DEFAULT, node.step);
        validator.add(
                node.chain.buildNext(
                        BlockKind.SCHEDULED, terms, new BlockContent(List.of(content), content.length * Fees.MINIMUM)));
        return ((ConsensusEvent.BlockChecked) validator.takeResults().getFirst()).validity();
    }
}
