package io.timecoin.node.certificate.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.TestGenesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipChange;
import io.timecoin.node.masternode.MembershipRecord;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A light client of four voters. Signatures are not checked here, only who signed. */
class MembershipProofTest {
    private static final Genesis GENESIS = TestGenesis.ofFour();
    private static final MemberSet VOTERS = GENESIS.memberSet();
    private static final SignatureVerifier ANY = (_, _, _) -> true;
    private static final Block FIRST = BlockBuilder.next(GENESIS, ChainState.genesis(GENESIS), VOTERS);

    private final MembershipProof proof = new MembershipProof(GENESIS, ANY);

    @Test
    void aBlockNeedsAQuorumAndIsTakenOnce() {
        assertThat(proof.take(certified(FIRST, 0, 2))).contains("2 signatures, the quorum is 3");
        assertThat(proof.take(certified(FIRST, 0, 3))).isEmpty();
        assertThat(proof.take(certified(FIRST, 0, 3))).isPresent();
    }

    @Test
    void theCertificateOfAPrunedBlockNeedsAQuorumAndIsTakenOnce() {
        assertThat(proof.takePruned(certified(FIRST, 0, 2).certificate())).contains("2 signatures, the quorum is 3");
        assertThat(proof.takePruned(certified(FIRST, 0, 3).certificate())).isEmpty();
        assertThat(proof.takePruned(certified(FIRST, 0, 3).certificate())).isPresent();
        assertThat(proof.take(certified(FIRST, 0, 3))).isPresent();
    }

    @Test
    void aProofThatStartsLaterTakesOnlyTheBlocksOfItsOwnVotersFromThere() {
        Membership three = Membership.genesis(new MemberSet(VOTERS.members().subList(0, 3)));
        Block ofThree = BlockBuilder.next(GENESIS, ChainState.genesis(GENESIS), three.set());

        assertThat(proof.startingAt(2, three).take(certified(ofThree, 0, 2))).isPresent();
        assertThat(proof.startingAt(1, three).take(certified(FIRST, 0, 3))).isPresent();
        assertThat(proof.startingAt(1, three).take(certified(ofThree, 0, 2))).isEmpty();
    }

    @Test
    void prunedHeightsApplyOneQueuedChangeEachAndAForgedHeightCostsNoTime() {
        List<MembershipChange> leaves =
                VOTERS.keys().reversed().stream().<MembershipChange>map(MembershipChange.Leave::new).toList();
        MembershipProof leaving = proof.startingAt(1, new Membership(0, VOTERS, List.of(), leaves, new TreeMap<>()));
        CommitCertificate first = certified(FIRST, 0, 3).certificate();

        assertThat(leaving.takePruned(first)).isEmpty();

        assertThat(leaving.members().set().size()).as("the other departures are stuck").isEqualTo(Membership.LEAST);
        assertThat(leaving.takePruned(new CommitCertificate(Long.MAX_VALUE, 0, first.block(), first.utxo(), List.of())))
                .isPresent();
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

        assertThat(proof.take(new CertifiedBlock(other, certificate))).contains("its certificate is of another block");
        assertThat(proof.take(new CertifiedBlock(emptied, certificate)))
                .contains("its transactions do not match its Merkle root");
    }

    @Test
    void aBlockThatPaysOtherMasternodesShowsThatAChangeWasOmitted() {
        Block block =
                BlockBuilder.next(GENESIS, ChainState.genesis(GENESIS), new MemberSet(VOTERS.members().subList(0, 3)));

        assertThat(proof.take(certified(block, 0, 3))).contains("it pays other masternodes than the changes lead to");
    }

    @Test
    void fewerThanAQuorumCertifyOnlyTheBlockOfAnAcceptedRecovery() {
        Hash seal = RecoveryId.seal(GENESIS.hash(), 1, FIRST.hash(), List.of(VOTERS.keys().first()));
        MembershipProof accepting = new MembershipProof(GENESIS, ANY, List.of(new RecoveryId(1, List.of(seal))));

        assertThat(proof.take(certified(FIRST, RecoveryId.ROUND, 1))).isPresent();
        assertThat(accepting.take(certified(FIRST, RecoveryId.ROUND, 2))).isPresent();
        assertThat(accepting.take(certified(FIRST, RecoveryId.ROUND, 1))).isEmpty();
    }

    @Test
    void eachSkippedBlockAppliesOneQueuedRegistration() {
        Genesis open =
                new Genesis(
                        "open",
                        GENESIS.type(),
                        2,
                        GENESIS.genesisTime(),
                        AdmissionRule.FREE,
                        RuleSet.NEWEST,
                        GENESIS.members(),
                        List.of());
        List<Transaction> joins = IntStream.range(0, 4).mapToObj(MembershipProofTest::join).toList();
        MembershipProof skipping = new MembershipProof(open, ANY);
        ChainState head = ChainState.genesis(open);
        Membership members = Membership.genesis(VOTERS);

        for (int height = 1; height <= 3; height++) {
            Block block =
                    BlockBuilder.next(
                            open, head, members, new BlockTerms(RuleSet.FIRST), height == 1 ? joins : List.of(), 0);
            if (height != 2) {
                assertThat(skipping.take(certified(block, 0, VOTERS.size()))).isEmpty();
            }
            head = head.after(block, List.of());
            members = members.after(block, open.type(), open.admission());
        }

        assertThat(skipping.members()).isEqualTo(members);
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

    private static Transaction join(int number) {
        Signer key = TestKeys.signer("new-" + number);
        Address owner = Address.of(key.publicKey(), GENESIS.type());
        Member member = new Member(key.publicKey(), MasternodeTier.FREE, owner.toString(), "new-" + number);
        OutPoint coin = new OutPoint(Hash.ZERO, number);
        Bytes script = MembershipRecord.join(member, owner, Hash.ZERO, coin, key).toScript();
        return new Transaction(1, List.of(new TxInput(coin, Bytes.EMPTY, 0)), List.of(new TxOutput(0, script)), 0, 0);
    }
}
