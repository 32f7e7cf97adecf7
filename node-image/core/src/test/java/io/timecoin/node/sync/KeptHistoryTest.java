package io.timecoin.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptHistoryTest {
    private static final Schedule SCHEDULE = new Schedule(Instant.EPOCH.plusSeconds(7), Duration.ofMinutes(1));
    private static final KeptHistory KEPT = new KeptHistory(SCHEDULE, 10);

    @Test
    void withoutExtraBlocksItKeepsThatManyAndReadsNone() {
        assertThat(
                        KEPT.firstHeight(
                                50,
                                SCHEDULE.slot(50),
                                1,
                                _ -> {
                                    throw new AssertionError("a block was read");
                                }))
                .isEqualTo(41);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void pruningAndBackfillKeepTheSameTimeWhateverBlocksItHas(int seed) {
        Random random = new Random(seed);
        List<Instant> chain = new ArrayList<>(List.of(SCHEDULE.slot(0), SCHEDULE.slot(0).plusSeconds(5)));
        long pruned = 1;
        while (chain.size() < 300) {
            Instant parent = chain.getLast();
            chain.add(
                    SCHEDULE.extraAfter(parent).filter(_ -> random.nextInt(5) > 0).orElse(SCHEDULE.slotAfter(parent)));
            int head = chain.size() - 1;
            Instant time = chain.getLast();
            int expected = Math.max(1, chain.indexOf(SCHEDULE.slotOf(time).minus(Duration.ofMinutes(10))));

            pruned = KEPT.firstHeight(head, time, pruned, height -> chain.get((int) height));
            long extra = head - SCHEDULE.slotNumber(time);
            long filled = head;
            for (long missing;
                    filled > 1 && (missing = KEPT.missingBelow(chain.get((int) filled), head, extra)) > 0; ) {
                filled = Math.max(1, filled - missing);
            }

            assertThat(List.of(pruned, filled)).as("under block %d", head).containsOnly((long) expected);
        }
    }
}
