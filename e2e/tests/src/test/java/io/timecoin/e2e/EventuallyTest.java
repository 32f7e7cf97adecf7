package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EventuallyTest {
    @Test
    void aTimeoutOfTheTestEndsTheWaitAndItsCleanupCanStillWait() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Eventually.await("a block", () -> false))
                .hasMessageContaining("interrupted while waiting for: a block");

        assertThat(Thread.interrupted()).isFalse();
    }
}
