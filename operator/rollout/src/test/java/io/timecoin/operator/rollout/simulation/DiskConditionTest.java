package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.node.status.DiskSpace;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the status reflects the disk space that nodes report. */
class DiskConditionTest {
    private static final long GIGABYTE = 1_000_000_000;
    private static final OptionalDouble NO_RATE = OptionalDouble.empty();

    private final Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR));

    @Test
    void olderNodesCauseNoCondition() {
        assertThat(condition()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "100, 30, 70, 2, AsExpected",
        "100, 27, 70, 2, DiskFillingUp",
        "100, 11, 89, 0, AsExpected",
        "100, 9, 91, 0, DiskAlmostFull",
        "100, 0, 100, 2, DiskAlmostFull",
        // A node that syncs to a volume that still has room.
        "100, 41, 59, 500, AsExpected",
        // A small chain on a large shared disk.
        "1000, 50, 1, 0, AsExpected",
        "1000, 1, 0, 0, DiskAlmostFull"
    })
    void theReasonFollowsFromTheSpaceAndTheRate(long total, long free, long data, double perDay, String reason) {
        report("gold-0", DiskSpace.of(total * GIGABYTE, free * GIGABYTE, data * GIGABYTE, rate(perDay)));

        assertThat(reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "100, -1", "100, 101"})
    void impossibleFiguresAreIgnored(long total, long free) {
        report("gold-0", DiskSpace.of(total, free, 0, NO_RATE));

        assertThat(condition()).isEmpty();
    }

    @Test
    void aShortageIsAWarningWithTheDaysLeftAndWhatToDo() {
        report("gold-0", withFree(25, rate(2)));
        report("silver-0", withFree(90, rate(2)));
        report("bronze-0", withFree(21, rate(2)));

        assertThat(UnhealthyConditions.of(scenario.status())).isEmpty();
        assertThat(UnhealthyConditions.warnings(scenario.status()))
                .singleElement()
                .extracting(Condition::getMessage)
                .asString()
                .startsWith(
                        "gold-0, bronze-0: 21 % of the disk is free, and it is full within 11 days at the recent rate; ")
                .contains("storage.maxSize");
    }

    @ParameterizedTest
    @CsvSource({"80.1, 80.9", "20.1, 20.9", "5.1, 5.9"})
    void smallChangesLeaveTheConditionAsItIs(double low, double high) {
        report("gold-0", withFree(high, rate(2)));
        Condition before = condition().orElseThrow();

        report("gold-0", withFree(low, rate(2)));

        assertThat(condition()).contains(before);
    }

    @ParameterizedTest
    @CsvSource({"9, 14, 16, 0, DiskAlmostFull", "27, 41, 43, 2, DiskFillingUp"})
    void aWarningEndsOnlyWellBeyondItsLimit(double begins, double lasts, double ends, double perDay, String reason) {
        report("gold-0", withFree(begins, rate(perDay)));
        report("gold-0", withFree(lasts, rate(perDay)));
        assertThat(reason()).isEqualTo(reason);

        report("gold-0", withFree(ends, rate(perDay)));
        assertThat(reason()).isEqualTo("AsExpected");
    }

    @Test
    void aWarningOutlastsItsNodeButNotAnother() {
        report("silver-0", withFree(90, NO_RATE));
        report("gold-0", withFree(1, NO_RATE));

        scenario.network.breakHost("gold-0", true);
        poll();
        assertThat(reason()).isEqualTo("DiskAlmostFull");
        assertThat(condition().orElseThrow().getMessage()).startsWith("gold-0: disk space was");

        scenario.network.breakHost("gold-0", false);
        scenario.network.breakHost("silver-0", true);
        report("gold-0", withFree(60, NO_RATE));
        assertThat(reason()).isEqualTo("AsExpected");
    }

    @Test
    void aWarningOutlastsTheHourInWhichARestartedNodeHasNoRate() {
        report("gold-0", withFree(20, rate(2)));

        report("gold-0", withFree(20, NO_RATE));
        assertThat(reason()).isEqualTo("DiskFillingUp");

        report("gold-0", withFree(20, rate(0)));
        assertThat(reason()).isEqualTo("AsExpected");
    }

    private static OptionalDouble rate(double gigabytesPerDay) {
        return OptionalDouble.of(gigabytesPerDay * GIGABYTE / Duration.ofDays(1).toSeconds());
    }

    /** A disk of 100 GB that holds only the node's data. */
    private static DiskSpace withFree(double gigabytes, OptionalDouble rate) {
        long free = (long) (gigabytes * GIGABYTE);
        return DiskSpace.of(100 * GIGABYTE, free, 100 * GIGABYTE - free, rate);
    }

    private void report(String name, DiskSpace disk) {
        scenario.network.reportDisk(name, disk);
        poll();
    }

    private void poll() {
        scenario.run(Duration.ofSeconds(20));
    }

    private Optional<Condition> condition() {
        return ConditionType.DISK_SPACE_AVAILABLE.findIn(scenario.status());
    }

    private String reason() {
        return condition().orElseThrow().getReason();
    }
}
