package io.timecoin.operator.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.timecoin.operator.controller.StubApi;
import io.timecoin.operator.controller.TestSerialization;
import io.timecoin.operator.controller.apply.Applier;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRecorderTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00.250Z");
    private static final String CREATE = "POST events ";

    @Test
    void theEventsOfOneSecondAreNamedInTheirOrder() throws IOException {
        try (StubApi api = new StubApi()) {
            Applier applier = api.applier("");
            EventRecorder first = new EventRecorder(applier.client(), applier.network());
            EventRecorder next = new EventRecorder(applier.client(), applier.network());

            first.emit("PreflightPassed", "", false, NOW);
            first.emit("WaveStarted", "", false, NOW);
            next.emit("WavePassed", "", false, NOW.plusMillis(1));

            List<String> names =
                    api.writes(CREATE).stream()
                            .map(write -> write.substring(CREATE.length()))
                            .map(json -> TestSerialization.KUBERNETES.unmarshal(json, Event.class))
                            .map(event -> event.getMetadata().getName())
                            .toList();
            assertThat(names).hasSize(3).doesNotHaveDuplicates().isSorted();
        }
    }
}
