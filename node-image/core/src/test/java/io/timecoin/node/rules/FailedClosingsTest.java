package io.timecoin.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailedClosingsTest {
    private static final Duration TURN = Duration.ofSeconds(20);
    private static final BlockTerms SETTLE = BlockTerms.settling(RuleSet.NEWEST);

    private final StubSignatures keys = new StubSignatures();
    private final PublicKey leader = keys.signer("leader").publicKey();
    private final FailedClosings closings = new FailedClosings(Duration.ofHours(1));
    private Instant now = Instant.EPOCH;

    @Test
    void aLeaderThatHasAnotherMotionForEachTurnPausesPaymentsEverMoreRarely() {
        assertThat(IntStream.range(0, 60).filter(turn -> pausesInVain(seat(turn), TURN)).count()).isBetween(5L, 12L);
    }

    @Test
    void anHonestLeaderThatWaitsItsBackoffIsAlwaysHeardAlsoOnOtherMotions() {
        for (int attempt = 0; attempt < 7; attempt++) {
            assertThat(pausesInVain(seat(0), TURN.multipliedBy(1L << attempt))).isTrue();
        }
        assertThat(pausesInVain(seat(0), Duration.ofMinutes(3))).isTrue();

        assertThat(closings.admit(leader, SETTLE, now)).isTrue();
    }

    @Test
    void aVoterThatHasPausedHearsEveryLeaderOfThatHeightAndAClosingForgivesAll() {
        pausesInVain(SETTLE, Duration.ZERO);
        assertThat(closings.admit(leader, SETTLE, now)).isFalse();

        assertThat(closings.admit(keys.signer("other").publicKey(), SETTLE, now)).isTrue();
        assertThat(closings.admit(leader, SETTLE, now)).isTrue();

        closings.decided(true, now);
        assertThat(closings.admit(leader, SETTLE, now)).isTrue();
    }

    private boolean pausesInVain(BlockTerms terms, Duration untilNext) {
        boolean isHeard = closings.admit(leader, terms, now);
        closings.decided(false, now);
        now = now.plus(untilNext);
        return isHeard;
    }

    private BlockTerms seat(int standby) {
        return new BlockTerms(
                RuleSet.NEWEST,
                Optional.of(new Motion(Motion.Kind.SEAT, keys.signer("standby " + standby).publicKey())));
    }
}
