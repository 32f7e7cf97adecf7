package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.status.ConditionStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What the condition of a continuous backup says. */
class BackupLagTest {
    private static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant CREATED = Instant.parse("2026-11-01T03:00:00Z");
    private static final Instant COMPLETE = Instant.parse("2026-11-02T03:00:00Z");

    private static BackupLag at(Optional<Instant> known, Instant now) {
        return BackupLag.of(known, OptionalLong.of(412), "the store is full", CREATED, GENESIS, now);
    }

    @Test
    void itHoldsForAMinuteAndThenSaysWhatWouldBeLostAndWhy() {
        assertThat(at(Optional.of(COMPLETE), COMPLETE.plusSeconds(60)).result().status())
                .isEqualTo(ConditionStatus.TRUE);

        BackupLag late = at(Optional.of(COMPLETE), COMPLETE.plusSeconds(61));

        assertThat(late.result().status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(late.result().message()).contains("since 2026-11-02T03:00:00Z", "above 412", "the store is full");
        assertThat(late.completeUntil()).contains(COMPLETE);
    }

    @Test
    void aBackupThatNeverBeganFailsAfterItsTimeToStartAndMayLoseEverything() {
        assertThat(at(Optional.empty(), CREATED.plusSeconds(1)).result().status()).isEqualTo(ConditionStatus.UNKNOWN);

        BackupLag stuck = at(Optional.empty(), CREATED.plus(BackupLag.START_TIME));

        assertThat(stuck.result().status()).isEqualTo(ConditionStatus.FALSE);
        assertThat(stuck.completeUntil()).contains(GENESIS);
    }
}
