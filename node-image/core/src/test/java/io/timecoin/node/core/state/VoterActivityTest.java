package io.timecoin.node.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.simulated.StubSignatures;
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

    private long lastSigned() {
        return activity.status(member, true).lastSignedHeight();
    }
}
