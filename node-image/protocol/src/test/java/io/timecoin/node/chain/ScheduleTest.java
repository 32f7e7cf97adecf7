package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    private static final Instant START = Instant.parse("2026-12-01T00:00:07Z");
    private static final Schedule SCHEDULE = new Schedule(START, Duration.ofMinutes(10));

    @ParameterizedTest
    @CsvSource({"-1, -600, 0", "0, 0, 600", "5, 0, 600", "599, 0, 600", "600, 600, 1200"})
    void findsTheSlotsAroundATime(long time, long before, long after) {
        assertThat(SCHEDULE.slotOf(START.plusSeconds(time))).isEqualTo(START.plusSeconds(before));
        assertThat(SCHEDULE.slotAfter(START.plusSeconds(time))).isEqualTo(START.plusSeconds(after));
        assertThat(SCHEDULE.isExtra(START.plusSeconds(time))).isEqualTo(time != before);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "5, 0", "6, 1", "10, 1", "11, 2", "600, 119"})
    void extraBlocksEndBeforeTheNextSlot(long interval, long blocks) {
        Schedule schedule = new Schedule(START, Duration.ofSeconds(interval));

        assertThat(
                        Stream.iterate(
                                        schedule.extraAfter(START),
                                        Optional::isPresent,
                                        parent -> parent.flatMap(schedule::extraAfter))
                                .count())
                .isEqualTo(blocks);
    }

    @ParameterizedTest
    @CsvSource({"4, 600, false", "5, 10, false", "5, 11, true", "6, 600, true"})
    void extraBlocksNeedRuleSetFiveAndMoreThanTenSeconds(int ruleSet, long interval, boolean expected) {
        assertThat(Schedule.hasExtraBlocks(ruleSet, Duration.ofSeconds(interval))).isEqualTo(expected);
    }

    @Test
    void aChainCanBeTwoSlotsAhead() {
        assertThat(SCHEDULE.latestPossibleSlot(START.plusSeconds(599))).isEqualTo(START.plusSeconds(1200));
    }
}
