package io.timecoin.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProposalBackoffTest {
    private static final BlockTerms REFUSED = new BlockTerms(RuleSet.SECOND);

    private final ProposalBackoff backoff = new ProposalBackoff(Duration.ofMinutes(1), Duration.ofHours(1));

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
    void onlyARefusedChangeWaits() {
        backoff.proposed(REFUSED, Instant.EPOCH);
        assertThat(backoff.allows(new BlockTerms(RuleSet.THIRD), Instant.EPOCH)).isTrue();

        backoff.carried(REFUSED);
        assertThat(backoff.allows(REFUSED, Instant.EPOCH)).isTrue();
    }
}
