package io.timecoin.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.masternode.Motion;
import io.timecoin.node.masternode.Motion.Kind;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProposalBackoffTest {
    private static final BlockTerms REFUSED = new BlockTerms(RuleSet.SECOND);
    private static final BlockTerms SETTLE = BlockTerms.settling(RuleSet.FOURTH);
    private static final Instant LATER = Instant.EPOCH.plus(Duration.ofDays(1));

    private final ProposalBackoff backoff = new ProposalBackoff(() -> Duration.ofMinutes(1), Duration.ofHours(1));

    @Test
    void thePauseDoublesUpToAnHour() {
        List<Integer> minutes = new ArrayList<>();
        for (int minute = 0; minute < 200; minute++) {
            Instant now = Instant.EPOCH.plus(Duration.ofMinutes(minute));
            if (backoff.allows(REFUSED, now)) {
                backoff.proposed(REFUSED, now);
                minutes.add(minute);
            }
        }

        assertThat(minutes).containsExactly(0, 4, 12, 28, 60, 120, 180);
    }

    @Test
    void changesTakeTurnsThoughTheFirstIsAlwaysDueAgain() {
        List<BlockTerms> wanted = List.of(motion(Kind.SEAT, 1), motion(Kind.DEPART, 2), SETTLE);

        assertThat(leadDaily(wanted, 6)).isEqualTo(Stream.of(wanted, wanted).flatMap(List::stream).toList());
    }

    @Test
    void aSettlementThatIsWantedAfterEveryBlockLetsARejectedSeatTryAgain() {
        BlockTerms seat = motion(Kind.SEAT, 1);
        backoff.proposed(seat, Instant.EPOCH);
        backoff.proposed(SETTLE, Instant.EPOCH.plusSeconds(1));
        backoff.carried(SETTLE);

        assertThat(leadDaily(List.of(SETTLE, seat), 2)).containsExactly(seat, SETTLE);
    }

    @Test
    void aRejectedChangeGainsNoTurnByABreak() {
        BlockTerms seat = motion(Kind.SEAT, 1);
        backoff.proposed(seat, Instant.EPOCH);
        leadDaily(List.of(motion(Kind.SEAT, 2)), 1);

        assertThat(backoff.due(List.of(seat, SETTLE), LATER)).containsExactly(SETTLE, seat);
    }

    @Test
    void anAbsenceWaitsEvenForARejectedChangeButNotForItsPause() {
        BlockTerms absent = motion(Kind.ABSENT, 1);
        backoff.proposed(SETTLE, Instant.EPOCH);

        assertThat(backoff.due(List.of(absent, SETTLE), Instant.EPOCH)).containsExactly(absent);
        assertThat(backoff.due(List.of(absent, SETTLE), LATER)).containsExactly(SETTLE, absent);
    }

    @Test
    void onlyARefusedChangeWaits() {
        backoff.proposed(REFUSED, Instant.EPOCH);
        assertThat(backoff.allows(new BlockTerms(RuleSet.THIRD), Instant.EPOCH)).isTrue();

        backoff.carried(REFUSED);
        assertThat(backoff.allows(REFUSED, Instant.EPOCH)).isTrue();
    }

    /** Returns what a leader proposes whose turns are further apart than any pause. */
    private List<BlockTerms> leadDaily(List<BlockTerms> wanted, int days) {
        List<BlockTerms> proposed = new ArrayList<>();
        for (int day = 1; day <= days; day++) {
            Instant now = Instant.EPOCH.plus(Duration.ofDays(day));
            proposed.add(backoff.due(wanted, now).getFirst());
            backoff.proposed(proposed.getLast(), now);
        }
        return proposed;
    }

    private static BlockTerms motion(Kind kind, int key) {
        Motion motion = new Motion(kind, new StubSignatures().signer("masternode " + key).publicKey());
        return new BlockTerms(RuleSet.FOURTH, Optional.of(motion));
    }
}
