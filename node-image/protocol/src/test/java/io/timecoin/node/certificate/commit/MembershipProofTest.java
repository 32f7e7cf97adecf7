package io.timecoin.node.certificate.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TestGenesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A light client of four voters. Signatures are not checked here, only who signed. */
class MembershipProofTest {
    private static final Genesis GENESIS = TestGenesis.ofFour();
    private static final MemberSet VOTERS = GENESIS.memberSet();
    private static final SignatureVerifier ANY = (_, _, _) -> true;
    private static final Block FIRST =
            BlockBuilder.next(GENESIS, ChainState.genesis(GENESIS), VOTERS);

    private final MembershipProof proof = new MembershipProof(GENESIS, ANY);

    @Test
    void aBlockNeedsAQuorumAndIsTakenOnce() {
        assertThat(proof.take(certified(FIRST, 0, 2))).contains("2 signatures, the quorum is 3");
        assertThat(proof.take(certified(FIRST, 0, 3))).isEmpty();
        assertThat(proof.take(certified(FIRST, 0, 3))).isPresent();
    }

    @Test
    void theCertificateAndTheBodyMustBelongToTheHeader() {
        CommitCertificate certificate = certified(FIRST, 0, 3).certificate();
        Block other =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        Membership.genesis(VOTERS),
                        new BlockTerms(RuleSet.SECOND),
                        List.of(),
                        0);
        Block emptied = new Block(FIRST.header(), List.of(), FIRST.masternodeRewards());

        assertThat(proof.take(new CertifiedBlock(other, certificate)))
                .contains("its certificate is of another block");
        assertThat(proof.take(new CertifiedBlock(emptied, certificate)))
                .contains("its transactions do not match its Merkle root");
    }

    @Test
    void aBlockThatPaysOtherMasternodesShowsThatAChangeWasOmitted() {
        Block block =
                BlockBuilder.next(
                        GENESIS,
                        ChainState.genesis(GENESIS),
                        new MemberSet(VOTERS.members().subList(0, 3)));

        assertThat(proof.take(certified(block, 0, 3)))
                .contains("it pays other masternodes than the changes lead to");
    }

    @Test
    void fewerThanAQuorumCertifyOnlyTheBlockOfAnAcceptedRecovery() {
        Hash seal =
                RecoveryId.seal(GENESIS.hash(), 1, FIRST.hash(), List.of(VOTERS.keys().first()));
        MembershipProof accepting =
                new MembershipProof(GENESIS, ANY, List.of(new RecoveryId(1, List.of(seal))));

        assertThat(proof.take(certified(FIRST, RecoveryId.ROUND, 1))).isPresent();
        assertThat(accepting.take(certified(FIRST, RecoveryId.ROUND, 2))).isPresent();
        assertThat(accepting.take(certified(FIRST, RecoveryId.ROUND, 1))).isEmpty();
    }

    private static CertifiedBlock certified(Block block, int round, int signers) {
        Signature unchecked = Signature.fromHex("22".repeat(64));
        return new CertifiedBlock(
                block,
                new CommitCertificate(
                        block.height(),
                        round,
                        block.hash(),
                        Hash.ZERO,
                        VOTERS.keys().stream()
                                .limit(signers)
                                .map(key -> new CommitSignature(key, unchecked))
                                .toList()));
    }
}
