package io.timecoin.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlockData;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CanonicalFormTest {
    private static final String VOTER = "11".repeat(PublicKey.LENGTH);
    private static final String OTHER = "22".repeat(PublicKey.LENGTH);
    private static final Bytes SIGNATURE = Bytes.of(new byte[Signature.LENGTH]);
    private static final Block SMALL = block(1, 0);

    @Test
    void aVoterAppearsOnceInACertificateOrAJustification() {
        assertThat(CanonicalForm.faultOf(certificate(VOTER, OTHER))).isEmpty();
        assertThat(CanonicalForm.faultOf(proposal(SMALL, VOTER, OTHER))).isEmpty();

        BlockCommit padded = certificate(VOTER, OTHER, VOTER);
        assertThat(
                        List.of(
                                padded,
                                new ChainStatus(1, Hash.ZERO, Optional.of(padded), Optional.empty()),
                                new CertifiedBlocks(List.of(new CertifiedBlockData(SMALL, padded))),
                                proposal(SMALL, VOTER, VOTER),
                                CompactProposal.of(proposal(SMALL, VOTER, VOTER))))
                .allSatisfy(message -> assertThat(CanonicalForm.faultOf(message)).contains("it repeats a voter"));
    }

    @Test
    void aBlockMayHaveTheLargestSizeAndNoMore() {
        int room = Math.toIntExact(BlockRules.MAX_BLOCK_BYTES - Bincode.size(SMALL));
        assertThat(CanonicalForm.faultOf(proposal(block(1, room)))).isEmpty();

        Block large = block(1, room + 1);
        assertThat(
                        List.of(
                                proposal(large),
                                CompactProposal.of(proposal(large)),
                                new BlockMessage.BlockResponse(large),
                                new CertifiedBlocks(List.of(new CertifiedBlockData(large, certificate())))))
                .allSatisfy(message -> assertThat(CanonicalForm.faultOf(message)).isPresent());
    }

    @Test
    void anOutlineHoldsOnlyItsCoinbase() {
        assertThat(CanonicalForm.faultOf(new CompactProposal(proposal(block(2, 0)), List.of()))).isPresent();
    }

    @Test
    void aVoteIsNoLargerThanThatOfAMasternode() {
        assertThat(CanonicalForm.faultOf(vote("10.0.0.1", Bytes.EMPTY))).as("of a reference node").isEmpty();
        assertThat(CanonicalForm.faultOf(vote(VOTER + "0", SIGNATURE))).isPresent();
        assertThat(CanonicalForm.faultOf(vote(VOTER, SIGNATURE.concat(Bytes.utf8("x"))))).isPresent();
    }

    private static Block block(int transactions, int scriptBytes) {
        Transaction one =
                new Transaction(1, List.of(), List.of(new TxOutput(0, Bytes.of(new byte[scriptBytes]))), 0, 0);
        return new Block(
                new BlockHeader(1, 1, Hash.ZERO, Hash.ZERO, 0, 0), Collections.nCopies(transactions, one), List.of());
    }

    private static BlockVote vote(String voter, Bytes signature) {
        return new BlockVote(Hash.ZERO, 1, voter, signature, false, Optional.empty());
    }

    private static BlockProposal proposal(Block block, String... justifiedBy) {
        List<BlockVote> prevotes = Stream.of(justifiedBy).map(voter -> vote(voter, SIGNATURE)).toList();
        return new BlockProposal(
                block,
                VOTER,
                SIGNATURE,
                1,
                Optional.of(new ConsensusMessage.ProposalExtension(OptionalInt.of(0), prevotes)));
    }

    private static BlockCommit certificate(String... voters) {
        return new BlockCommit(
                Hash.ZERO,
                1,
                Stream.of(voters).map(voter -> new ConsensusMessage.CommitSignature(voter, SIGNATURE)).toList(),
                Optional.empty());
    }

    @Test
    void aBatchHasNoMoreLeavesThanItsTreeAndAPaymentOneProof() {
        PublicKey voter = new StubSignatures().signer("voter").publicKey();
        Signature signature = new Signature(Bytes.of(new byte[Signature.LENGTH]));
        List<Hash> half = Collections.nCopies(WireLimits.APPROVALS / 2, Hash.ZERO);
        List<Hash> more = Collections.nCopies(half.size() + 1, Hash.ZERO);
        Optional<FinalityMessage.CertificateData> quorum =
                Optional.of(new FinalityMessage.CertificateData(0, List.of()));
        Transaction spend = new Transaction(1, List.of(), List.of(), 0, 0);

        assertThat(CanonicalForm.faultOf(new FinalityMessage.TransactionApprovals(0, half, voter, signature, half)))
                .isEmpty();
        assertThat(CanonicalForm.faultOf(new FinalityMessage.TransactionApprovals(0, half, voter, signature, more)))
                .isPresent();
        assertThat(
                        CanonicalForm.faultOf(
                                new FinalityMessage.FinalityProofs(
                                        List.of(new FinalityMessage.FinalityProof(spend, quorum, quorum)))))
                .isPresent();
    }
}
