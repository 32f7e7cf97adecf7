package io.timecoin.node.certificate.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verifier of voter set 5, which has four voters and a quorum of three. */
class FinalityVerifierTest {
    private static final long SET = 5;
    private static final Hash CHAIN = hash("chain");
    private static final Hash TXID = hash("payment");
    private static final List<Signer> VOTERS = Stream.of("a", "b", "c", "d").map(TestKeys::signer).toList();
    private static final Signer VOTER = VOTERS.getFirst();
    private static final Signer OUTSIDER = TestKeys.signer("outsider");
    private static final FinalityVerifier VERIFIER =
            new FinalityVerifier(
                    CHAIN,
                    SET,
                    new MemberSet(
                            VOTERS.stream()
                                    .map(voter -> new Member(voter.publicKey(), MasternodeTier.FREE, "", "voter"))
                                    .toList()),
                    new Ed25519());

    @Test
    void aBatchCountsOnlyFromAVoterOfItsOwnSetAndChain() {
        assertThat(VERIFIER.faultOf(batch(VOTER))).isEmpty();
        assertThat(VERIFIER.faultOf(batch(OUTSIDER))).isPresent();
        assertThat(VERIFIER.faultOf(ApprovalBatch.sign(Hash.ZERO, SET, List.of(TXID), VOTER))).isPresent();
        assertThat(VERIFIER.faultOf(ApprovalBatch.sign(CHAIN, SET - 1, List.of(TXID), VOTER)))
                .contains("approvals in the set 4, not 5");
    }

    @Test
    void theSignatureOfABatchCoversItsSetAndItsTransactions() {
        Signature earlier = ApprovalBatch.sign(CHAIN, SET - 1, List.of(TXID), VOTER).signature();

        assertThat(VERIFIER.faultOf(new ApprovalBatch(SET, List.of(TXID), VOTER.publicKey(), earlier))).isPresent();
        assertThat(
                        VERIFIER.faultOf(
                                new ApprovalBatch(
                                        SET, List.of(TXID, TXID), VOTER.publicKey(), batch(VOTER).signature())))
                .isPresent();
    }

    @Test
    void aCertificateNeedsAQuorumOfDifferentVoters() {
        assertThat(VERIFIER.faultOf(certificate(VOTERS.subList(0, 3)))).isEmpty();
        assertThat(VERIFIER.faultOf(certificate(VOTERS.subList(0, 2)))).isPresent();
        assertThat(VERIFIER.faultOf(certificate(List.of(VOTER, VOTER, VOTERS.get(1))))).isPresent();
        assertThat(VERIFIER.faultOf(certificate(List.of(VOTER, VOTERS.get(1), OUTSIDER)))).isPresent();
    }

    @Test
    void aCertificateProvesOnlyItsOwnTransactionAndSet() {
        List<Approval> approvals = certificate(VOTERS).approvals();

        assertThat(VERIFIER.faultOf(new FinalityCertificate(hash("conflicting"), SET, approvals))).isPresent();
        assertThat(VERIFIER.faultOf(new FinalityCertificate(TXID, SET + 1, approvals))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 7, ApprovalBatch.MAX_TRANSACTIONS})
    void theFirstTheMiddleAndTheLastTransactionOfABatchCanBeProven(int size) {
        List<Hash> txids = txids(size);
        List<ApprovalBatch> batches =
                VOTERS.stream().limit(3).map(voter -> ApprovalBatch.sign(CHAIN, SET, txids, voter)).toList();

        for (int index : List.of(0, size / 2, size - 1)) {
            FinalityCertificate certificate =
                    new FinalityCertificate(
                            batches.getFirst().txids().get(index),
                            SET,
                            batches.stream().map(batch -> new ApprovalBatch.Entry(batch, index).approval()).toList());

            assertThat(VERIFIER.faultOf(certificate)).isEmpty();
            assertThat(FinalityCertificate.fromBytes(certificate.toBytes())).isEqualTo(certificate);
        }
    }

    @Test
    void aPathThatNoBatchCanHaveIsNotHashed() {
        MerklePath path =
                new MerklePath(Collections.nCopies(MerklePath.MAX_STEPS + 1, new MerklePath.Step(true, TXID)));
        Approval approval = new Approval(VOTER.publicKey(), batch(VOTER).signature(), path);

        assertThat(VERIFIER.faultOf(new FinalityCertificate(TXID, SET, List.of(approval))))
                .contains("a path of 11 steps");
    }

    @Test
    void aBatchIsNeitherEmptyNorTooLong() {
        assertThatIllegalArgumentException().isThrownBy(() -> new ApprovalTree(List.of(), List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ApprovalTree(txids(ApprovalBatch.MAX_TRANSACTIONS + 1), List.of()));
    }

    @Test
    void batchesAreEqualIfTheyListTheSameTransactions() {
        assertThat(new ApprovalTree(txids(2), List.of()))
                .isEqualTo(new ApprovalTree(txids(2), List.of()))
                .isNotEqualTo(new ApprovalTree(txids(3), List.of()))
                .isNotEqualTo(txids(2));
    }

    @Test
    void aLockReportCountsOnlyFromAVoterOfItsOwnSet() {
        assertThat(VERIFIER.faultOf(report(SET, false, VOTER))).isEmpty();
        assertThat(VERIFIER.faultOf(report(SET, false, OUTSIDER))).isPresent();
        assertThat(VERIFIER.faultOf(report(SET + 1, false, VOTER))).isPresent();
    }

    @Test
    void nobodyCanChangeTheTransactionsOfALockReport() {
        LockReport report = report(SET, false, VOTER);

        for (List<Hash> changed :
                List.of(txids(1), List.of(TXID, txids(2).getLast()), List.of(txids(2).getFirst(), TXID))) {
            assertThat(VERIFIER.faultOf(altered(report, changed, Optional.empty()))).isPresent();
        }
    }

    @Test
    void onlyTheReporterCanMarkItsReportAsTakenOver() {
        LockReport report = report(SET, false, VOTER);
        LockReport marked = report(SET, true, VOTER);

        assertThat(report.takenOver()).isEmpty();
        assertThat(marked.takenOver()).isPresent();
        assertThat(VERIFIER.faultOf(marked)).isEmpty();
        assertThat(VERIFIER.faultOf(altered(report, report.txids(), report(SET, true, VOTERS.get(1)).takenOver())))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1024, 1", "1025, 2"})
    void thePartsOfALockReportListEveryTransaction(int size, int count) {
        List<LockReport> parts = LockReport.sign(CHAIN, SET, txids(size), false, VOTER);

        assertThat(parts).hasSize(count).allMatch(part -> VERIFIER.faultOf(part).isEmpty());
        assertThat(parts.stream().flatMap(part -> part.txids().stream()).toList()).isEqualTo(txids(size));
    }

    @ParameterizedTest
    @CsvSource({"-1, 1, 0", "0, 0, 0", "1, 1, 0", "0, 129, 0", "0, 1, 1025"})
    void aPartOutsideTheLimitsOfALockReportCannotExist(int part, int parts, int size) {
        assertThatIllegalArgumentException().isThrownBy(() -> part(part, parts, size));
    }

    @Test
    void aLockReportMayHaveItsLastPart() {
        assertThat(part(LockReport.MAX_PARTS - 1, LockReport.MAX_PARTS, 0).parts()).isEqualTo(LockReport.MAX_PARTS);
    }

    private static LockReport part(int part, int parts, int size) {
        return new LockReport(
                SET,
                Hash.ZERO,
                part,
                parts,
                txids(size),
                VOTER.publicKey(),
                batch(VOTER).signature(),
                Optional.empty());
    }

    private static LockReport report(long set, boolean takenOver, Signer voter) {
        return LockReport.sign(CHAIN, set, txids(2), takenOver, voter).getFirst();
    }

    private static LockReport altered(LockReport report, List<Hash> txids, Optional<Signature> takenOver) {
        return new LockReport(SET, report.whole(), 0, 1, txids, report.voter(), report.signature(), takenOver);
    }

    private static ApprovalBatch batch(Signer voter) {
        return ApprovalBatch.sign(CHAIN, SET, List.of(TXID), voter);
    }

    private static FinalityCertificate certificate(List<Signer> voters) {
        return new FinalityCertificate(
                TXID, SET, voters.stream().map(voter -> new ApprovalBatch.Entry(batch(voter), 0).approval()).toList());
    }

    private static List<Hash> txids(int count) {
        return IntStream.range(0, count).mapToObj(i -> hash("payment " + i)).toList();
    }

    private static Hash hash(String text) {
        return Sha256.hash(Bytes.utf8(text));
    }
}
