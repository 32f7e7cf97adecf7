package io.timecoin.node.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VoterActivityTest {
    private final Member member =
            new Member(new StubSignatures().signer("member").publicKey(), MasternodeTier.FREE, "", "member");
    private final VoterActivity activity = new VoterActivity();

    /** Otherwise each masternode that joins an old chain would be reported as silent. */
    @Test
    void whoHasJustJoinedIsNotBehindWithSigning() {
        activity.joined(member.publicKey(), 1_000);

        assertThat(lastSigned()).isEqualTo(1_000);
    }

    @Test
    void theHighestSignatureCounts() {
        activity.signedHeight(member.publicKey(), 7);
        activity.signedHeight(member.publicKey(), 5);

        assertThat(lastSigned()).isEqualTo(7);
    }

    @Test
    void onlyALaterVoteIsASignOfLife() {
        activity.voted(vote(9, 1, VoteStep.PREVOTE), Instant.ofEpochSecond(1));
        activity.voted(vote(9, 1, VoteStep.PRECOMMIT), Instant.ofEpochSecond(2));

        activity.voted(vote(9, 1, VoteStep.PRECOMMIT), Instant.ofEpochSecond(3));
        activity.voted(vote(9, 0, VoteStep.PRECOMMIT), Instant.ofEpochSecond(4));
        activity.voted(vote(8, 2, VoteStep.PRECOMMIT), Instant.ofEpochSecond(5));
        assertThat(activity.lastSeen(member.publicKey())).contains(Instant.ofEpochSecond(2));

        activity.voted(vote(3, 0, VoteStep.PREVOTE), Instant.ofEpochSecond(6));
        assertThat(activity.lastSeen(member.publicKey())).as("after a rewind").contains(Instant.ofEpochSecond(6));
    }

    private Vote vote(long height, int round, VoteStep phase) {
        Signer signer = new StubSignatures().signer("member");
        return new Vote(
                height, round, phase, Optional.empty(), Hash.ZERO, signer.publicKey(), signer.sign(Bytes.EMPTY));
    }

    private long lastSigned() {
        return activity.status(member, true).lastSignedHeight();
    }
}
