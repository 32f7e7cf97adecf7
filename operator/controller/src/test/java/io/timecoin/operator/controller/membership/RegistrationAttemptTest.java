package io.timecoin.operator.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.RegistrationBlocker;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistrationAttemptTest {
    private static final Instant AT = Instant.parse("2026-11-01T00:00:00Z");
    private static final Instant NEXT_PASS = AT.plus(Duration.ofSeconds(2));

    @Test
    void missingCollateralIsRetriedAfterADelay() {
        RegistrationAttempt attempt = new RegistrationAttempt(Optional.of(new RegistrationBlocker(true, "coins")), AT);

        assertThat(attempt.isAwaitingFunds(NEXT_PASS)).isTrue();
        assertThat(attempt.isAwaitingFunds(AT.plus(Duration.ofMinutes(1)))).isFalse();
    }

    @Test
    void pendingOrTransientAttemptIsRetriedAtTheNextReconcile() {
        RegistrationAttempt busy = new RegistrationAttempt(Optional.of(new RegistrationBlocker(false, "a node")), AT);
        RegistrationAttempt sent = new RegistrationAttempt(Optional.empty(), AT);

        assertThat(busy.isAwaitingFunds(NEXT_PASS)).isFalse();
        assertThat(sent.isAwaitingFunds(NEXT_PASS)).isFalse();
    }
}
