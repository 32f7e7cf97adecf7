package io.timecoin.node.certificate.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.crypto.TestKeys;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recovery of the blocks 6 and 7 by two survivors. */
class RecoveryIdTest {
    private static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));
    private static final Hash BLOCK = Sha256.hash(Bytes.utf8("block"));
    private static final List<Signer> SURVIVORS = Stream.of("a", "b").map(TestKeys::signer).toList();
    private static final RecoveryId ID = new RecoveryId(7, List.of(seal(6), seal(7)));

    @ParameterizedTest
    @CsvSource({"5, false", "6, true", "7, true", "8, false"})
    void onlyTheBlocksOfItsRecordAreCertified(long height, boolean isCertified) {
        assertThat(certifies(certificate(height, RecoveryId.ROUND, SURVIVORS))).isEqualTo(isCertified);
    }

    @Test
    void everySurvivorMustSignInTheRoundOfRecoveries() {
        assertThat(certifies(certificate(7, RecoveryId.ROUND, SURVIVORS.subList(0, 1)))).isFalse();
        assertThat(certifies(certificate(7, 0, SURVIVORS))).isFalse();
    }

    @Test
    void theSignaturesMustCoverTheStateAfterTheBlock() {
        List<CommitSignature> signatures = certificate(7, RecoveryId.ROUND, SURVIVORS).signatures();

        assertThat(certifies(new CommitCertificate(7, RecoveryId.ROUND, BLOCK, BLOCK, signatures))).isFalse();
    }

    @Test
    void itsTextIsAHeightAndOneToThatManySeals() {
        RecoveryId first = new RecoveryId(1, List.of(BLOCK));

        assertThat(RecoveryId.parse(first.toString())).isEqualTo(first);
        assertThatIllegalArgumentException().isThrownBy(() -> RecoveryId.parse("0" + first));
        assertThatIllegalArgumentException().isThrownBy(() -> new RecoveryId(1, List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new RecoveryId(1, ID.seals()));
    }

    private static boolean certifies(CommitCertificate certificate) {
        return ID.certifies(CHAIN, certificate, new Ed25519());
    }

    private static Hash seal(long height) {
        return RecoveryId.seal(CHAIN, height, BLOCK, SURVIVORS.stream().map(Signer::publicKey).toList());
    }

    private static CommitCertificate certificate(long height, int round, List<Signer> signers) {
        Bytes precommit = RecoveryId.precommit(CHAIN, height, BLOCK, Hash.ZERO);
        return new CommitCertificate(
                height,
                round,
                BLOCK,
                Hash.ZERO,
                signers.stream()
                        .map(signer -> new CommitSignature(signer.publicKey(), signer.sign(precommit)))
                        .toList());
    }
}
