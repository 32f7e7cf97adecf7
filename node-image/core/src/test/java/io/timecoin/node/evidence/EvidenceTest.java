package io.timecoin.node.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.MerklePath;
import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.evidence.Evidence.ApprovedSpend;
import io.timecoin.node.evidence.Evidence.SignedBlock;
import io.timecoin.node.evidence.Evidence.TwoApprovals;
import io.timecoin.node.evidence.Evidence.TwoProposals;
import io.timecoin.node.evidence.Evidence.TwoVotes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EvidenceTest {
    private static final PublicKey KEY = new PublicKey(Bytes.fromHex("11".repeat(32)));
    private static final Signature SIGNATURE = new Signature(Bytes.fromHex("22".repeat(64)));
    private static final Hash HASH = Sha256.hash(Bytes.utf8("block"));

    static List<Evidence> ofEveryKind() {
        return List.of(
                new TwoVotes(vote(Optional.of(HASH)), vote(Optional.empty())),
                new TwoProposals(
                        KEY,
                        7,
                        2,
                        new SignedBlock(HASH, HASH, OptionalInt.of(1), SIGNATURE),
                        new SignedBlock(HASH, Hash.ZERO, OptionalInt.empty(), SIGNATURE)),
                new TwoApprovals(KEY, new OutPoint(HASH, 3), spend(1), spend(2)));
    }

    private static Vote vote(Optional<Hash> block) {
        return new Vote(7, 2, VoteStep.PREVOTE, block, Hash.ZERO, KEY, SIGNATURE);
    }

    private static ApprovedSpend spend(int time) {
        Transaction transaction = new Transaction(1, List.of(), List.of(), 0, time);
        Approval approval = new Approval(KEY, SIGNATURE, new MerklePath(List.of()));
        return new ApprovedSpend(transaction, new FinalityCertificate(transaction.txid(), 4, List.of(approval)));
    }

    @ParameterizedTest
    @MethodSource("ofEveryKind")
    void isReadAsItWasWritten(Evidence evidence) {
        assertThat(Evidence.fromBytes(evidence.toBytes())).isEqualTo(evidence);
    }

    @ParameterizedTest
    @MethodSource("ofEveryKind")
    void isRefusedWithMoreThanWasWritten(Evidence evidence) {
        Bytes image = evidence.toBytes().concat(Bytes.of((byte) 0));

        assertThatExceptionOfType(BincodeException.class).isThrownBy(() -> Evidence.fromBytes(image));
    }
}
