package io.timecoin.timenet.command.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.platform.TestNetworks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncidentTimerTest {
    private static final long GRACE_SECONDS = IncidentTimer.GRACE.toSeconds();

    private final IncidentTimer timer = new IncidentTimer();

    @Test
    void anIncidentFailsOnceItHasLastedForTheGracePeriod() {
        assertThat(poll("TlsSecretMissing", 0)).isEmpty();
        assertThat(poll("TlsSecretMissing", GRACE_SECONDS - 1)).isEmpty();
        assertThat(poll("TlsSecretMissing", GRACE_SECONDS))
                .contains(new Outcome.Failed("TlsSecretMissing: what to do"));
    }

    @Test
    void theGracePeriodStartsAgainAfterARecovery() {
        assertThat(poll("ObjectRefused", 0)).isEmpty();
        assertThat(poll("AsExpected", 1)).isEmpty();
        assertThat(poll("ObjectRefused", GRACE_SECONDS)).isEmpty();
    }

    @Test
    void aTerminatingPredecessorIsWaitedFor() {
        assertThat(poll("PredecessorGoing", 0)).isEmpty();
        assertThat(poll("PredecessorGoing", 10 * GRACE_SECONDS)).isEmpty();
    }

    private Optional<Outcome> poll(String reason, long second) {
        TimeNetwork desired = TestNetworks.withImage("time-node:1.0.0");
        desired.getMetadata().setGeneration(1L);
        Condition ready =
                new ConditionBuilder()
                        .withType("Ready")
                        .withReason(reason)
                        .withMessage("what to do")
                        .withObservedGeneration(1L)
                        .build();
        return timer.poll(
                desired, TimeNetworkStatus.builder().conditions(List.of(ready)).build(), Instant.ofEpochSecond(second));
    }
}
