package io.timecoin.node.certificate.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClaimCertificateTest {
    private static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));
    private static final Hash APPROVED = Sha256.hash(Bytes.utf8("approved"));
    private static final Hash CLAIMED = Sha256.hash(Bytes.utf8("claimed"));

    private final List<Signer> voters = IntStream.range(0, 4).mapToObj(i -> TestKeys.signer("voter " + i)).toList();
    private final FinalityVerifier verifier =
            new FinalityVerifier(
                    CHAIN,
                    7,
                    new MemberSet(
                            voters.stream()
                                    .map(voter -> new Member(voter.publicKey(), MasternodeTier.FREE, "", "voter"))
                                    .toList()),
                    new Ed25519());
    private final List<ApprovalBatch> batches =
            voters.stream()
                    .limit(3)
                    .map(voter -> ApprovalBatch.sign(CHAIN, 7, List.of(APPROVED), List.of(CLAIMED), voter))
                    .toList();

    @Test
    void oneSignatureProvesBothAnApprovalAndAClaim() {
        ClaimCertificate claims = new ClaimCertificate(CLAIMED, 7, leaves(1));

        assertThat(verifier.faultOf(new FinalityCertificate(APPROVED, 7, leaves(0)))).isEmpty();
        assertThat(verifier.faultOf(claims)).isEmpty();
        assertThat(ClaimCertificate.fromBytes(claims.toBytes())).isEqualTo(claims);
    }

    @Test
    void aClaimNeverVerifiesAsAnApprovalNorTheReverse() {
        ApprovalBatch batch = batches.getFirst();

        assertThat(verifier.faultOf(new FinalityCertificate(CLAIMED, 7, leaves(1)))).isPresent();
        assertThat(verifier.faultOf(new ClaimCertificate(APPROVED, 7, leaves(0)))).isPresent();
        assertThat(verifier.faultOf(new ApprovalBatch(7, List.of(APPROVED, CLAIMED), batch.voter(), batch.signature())))
                .isPresent();
    }

    @Test
    void claimsNeedAQuorumOfDistinctVotersOfTheirSet() {
        List<Approval> claims = leaves(1);

        assertThat(
                        verifier.faultOf(
                                new ClaimCertificate(CLAIMED, 7, List.of(claims.get(0), claims.get(1), claims.get(1)))))
                .isPresent();
        assertThat(verifier.faultOf(new ClaimCertificate(CLAIMED, 6, claims))).isPresent();
    }

    private List<Approval> leaves(int index) {
        return batches.stream().map(batch -> new ApprovalBatch.Entry(batch, index).approval()).toList();
    }
}
