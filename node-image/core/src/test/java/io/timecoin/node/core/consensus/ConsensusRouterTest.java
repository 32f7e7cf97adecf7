package io.timecoin.node.core.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.commit.SignedBytes;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.core.UnconnectedNode;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.masternode.Branch;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which signatures make a commit certificate count for block sync. */
class ConsensusRouterTest {
    private final UnconnectedNode node = new UnconnectedNode();
    private final ConsensusRouter router = node.router;

    @Test
    void aBlockNeedsAQuorumOfTheCurrentVoters() {
        assertThat(router.faultOf(certificate(1, 0, 4, 5, 6), Branch.ORIGINAL)).isEmpty();
        assertThat(router.faultOf(certificate(1, 0, 4, 5), Branch.ORIGINAL)).isPresent();
        assertThat(router.faultOf(certificate(1, 0, 0, 1, 2), Branch.ORIGINAL)).isPresent();
    }

    @Test
    void fewerThanAQuorumCertifyABlockOnlyOnceTheirRecoveryIsAccepted() {
        CommitCertificate recovered = certificate(1, RecoveryId.ROUND, 4);
        Hash seal = RecoveryId.seal(node.chain.chainId(), 1, recovered.block(), List.of(node.key(4).publicKey()));
        assertThat(router.faultOf(recovered, Branch.ORIGINAL)).isPresent();

        node.chain.recovery().configure(List.of(new RecoveryId(1, List.of(seal))));

        assertThat(router.faultOf(recovered, Branch.ORIGINAL)).isEmpty();
    }

    @Test
    void theNextHeightIsProvenByAQuorumAndADistantOneByAnHonestVoter() {
        assertThat(router.faultOfProof(certificate(1, 0, 4, 5), Branch.ORIGINAL)).isPresent();
        assertThat(router.faultOfProof(certificate(2, 0, 4, 5), Branch.ORIGINAL)).isEmpty();
        assertThat(router.faultOfProof(certificate(2, 0, 4, 7, 8), Branch.ORIGINAL)).isPresent();
    }

    @Test
    void aBackfilledBlockNeedsAQuorumOfOneKnownSet() {
        assertThat(router.faultOfBackfilled(certificate(1, 0, 0, 1, 2))).isEmpty();
        assertThat(router.faultOfBackfilled(certificate(1, 0, 4, 5, 6))).isEmpty();
        assertThat(router.faultOfBackfilled(certificate(1, 0, 0, 3, 4))).isPresent();
    }

    private CommitCertificate certificate(long height, int round, int... voters) {
        Hash block = Sha256.hash(Bytes.utf8("block"));
        Bytes precommit =
                SignedBytes.vote(
                        node.chain.chainId(), height, round, VoteStep.PRECOMMIT, Optional.of(block), Hash.ZERO);
        return new CommitCertificate(
                height,
                round,
                block,
                Hash.ZERO,
                IntStream.of(voters)
                        .mapToObj(node::key)
                        .map(key -> new CommitSignature(key.publicKey(), key.sign(precommit)))
                        .toList());
    }
}
