package io.timecoin.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.simulated.StubSignatures;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DowntimeTrackerTest {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration DAY = Duration.ofDays(1);
    private static final PublicKey KEY = new StubSignatures().signer("a").publicKey();

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Map<PublicKey, Duration> stored = Map.of();
    private DowntimeTracker downtime = start();

    @Test
    void aSignOfLifeEndsTheSilence() {
        runSilently(DAY);
        assertThat(downtime.silence(KEY)).isEqualTo(DAY);

        block(INTERVAL, Optional.of(now.plusSeconds(1)));

        assertThat(downtime.silence(KEY)).isZero();
        assertThat(stored).isEmpty();
    }

    @Test
    void neitherAHaltNorTheBlocksThatMakeUpForItCount() {
        block(DAY, Optional.empty());
        for (int i = 0; i < DAY.dividedBy(INTERVAL); i++) {
            block(Duration.ofSeconds(1), Optional.empty());
        }

        assertThat(downtime.silence(KEY)).isLessThan(INTERVAL.multipliedBy(2));
    }

    @Test
    void aSilenceOutlastsARestartButCountsOnlyAfterAnotherHour() {
        runSilently(DAY);
        now = now.plus(DAY);
        downtime = start();

        runSilently(Duration.ofMinutes(50));
        assertThat(downtime.silence(KEY)).isEqualTo(Duration.ofMinutes(50));
        runSilently(INTERVAL);
        assertThat(downtime.silence(KEY)).isEqualTo(DAY.plusHours(1));
    }

    @Test
    void aMasternodeThatRegistersAgainStartsFromZero() {
        runSilently(DAY);
        downtime.blockCommitted(Map.of(), now);

        runSilently(INTERVAL);

        assertThat(downtime.silence(KEY)).isEqualTo(INTERVAL);
    }

    private DowntimeTracker start() {
        return new DowntimeTracker(RuleSettings.agreeingAfter(DAY), INTERVAL, stored, now);
    }

    private void runSilently(Duration time) {
        for (int i = 0; i < time.dividedBy(INTERVAL); i++) {
            block(INTERVAL, Optional.empty());
        }
    }

    private void block(Duration after, Optional<Instant> heard) {
        now = now.plus(after);
        downtime.blockCommitted(Map.of(KEY, heard), now);
        downtime.takeUnsaved().ifPresent(silences -> stored = silences);
    }
}
