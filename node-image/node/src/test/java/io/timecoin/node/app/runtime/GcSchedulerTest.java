package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class GcSchedulerTest {
    private static final long MAX_HEAP = 180L << 20;
    private static final long NEARLY_FULL = 120L << 20;

    private long alive = 10L << 20;
    private long heap = alive;
    private long now;
    private Duration delay = Duration.ZERO;
    private int collections;
    private int releases;
    private final GcScheduler gcScheduler =
            new GcScheduler(this::collect, () -> releases++, () -> heap, MAX_HEAP, () -> now, () -> delay);

    @Test
    void nothingIsCollectedUntilABlockComesWithoutPayments() {
        heap += 4 * GcScheduler.BUSY_THRESHOLD;
        blockWithPayments();
        assertThat(collections).isZero();

        emptyBlock();
        emptyBlock();
        assertThat(collections).isOne();
        assertThat(releases).isOne();
    }

    @Test
    void aHeapThatIsNearlyFullIsCollectedAfterABlockWithPayments() {
        heap = NEARLY_FULL + 1;

        blockWithPayments();

        assertThat(collections).isOne();
        assertThat(releases).isZero();

        emptyBlock();
        assertThat(releases).isOne();
    }

    @Test
    void aHeapThatIsNearlyFullOfLivePaymentsIsNotCollectedAfterEachBlock() {
        alive = NEARLY_FULL + 1;
        heap = alive;

        blockWithPayments();
        blockWithPayments();

        assertThat(collections).isOne();
    }

    @Test
    void aBusyNodeCollectsWithTheFirstPaymentAfterItsDelay() {
        delay = Duration.ofSeconds(3);
        heap = NEARLY_FULL + 1;
        blockWithPayments();
        now += delay.toNanos() - 1;
        gcScheduler.onPaymentActivity();
        assertThat(collections).isZero();

        now++;
        gcScheduler.onPaymentActivity();
        gcScheduler.onPaymentActivity();
        assertThat(collections).isOne();
    }

    @RepeatedTest(20)
    void theDelayFollowsTheIndexingAndEndsInTheFirstHalfOfTheInterval() {
        assertThat(GcScheduler.randomDelay(Duration.ofMinutes(10)))
                .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(15));
        assertThat(GcScheduler.randomDelay(Duration.ofSeconds(2)))
                .isBetween(Duration.ofMillis(200), Duration.ofSeconds(1));
    }

    @Test
    void whatASyncLeavesGoesAtItsEnd() {
        heap += GcScheduler.IDLE_THRESHOLD + 1;
        gcScheduler.onReport(new NodeReport.BlockSynced(1, Hash.ZERO));
        assertThat(collections).isZero();

        gcScheduler.onReport(new NodeReport.SyncFinished(1));
        assertThat(collections).isOne();
    }

    private void collect() {
        collections++;
        heap = alive;
    }

    private void blockWithPayments() {
        gcScheduler.onPaymentActivity();
        emptyBlock();
    }

    private void emptyBlock() {
        gcScheduler.onReport(new NodeReport.BlockCommitted(1, Hash.ZERO, 0, 3, Duration.ZERO, false, false));
    }
}
