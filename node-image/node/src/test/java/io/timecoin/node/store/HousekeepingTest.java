package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HousekeepingTest {
    private static final Duration RETRY = Duration.ofMillis(5);

    private final AtomicBoolean diskIsFull = new AtomicBoolean(true);

    @Test
    @Timeout(60)
    void aFailedStepIsReportedAndRetriedUntilItSucceeds() throws InterruptedException {
        try (Housekeeping housekeeping = Housekeeping.start(this::step, RETRY)) {
            assertThat(awaitChange(housekeeping, Optional.empty())).contains("the disk is full");

            diskIsFull.set(false);

            assertThat(awaitChange(housekeeping, Optional.of("the disk is full"))).isEmpty();
        }
    }

    private boolean step() {
        if (diskIsFull.get()) {
            throw new IllegalStateException("the disk is full");
        }
        return false;
    }

    private static Optional<String> awaitChange(Housekeeping housekeeping, Optional<String> from)
            throws InterruptedException {
        while (housekeeping.failure().equals(from)) {
            Thread.sleep(RETRY);
        }
        return housekeeping.failure();
    }
}
