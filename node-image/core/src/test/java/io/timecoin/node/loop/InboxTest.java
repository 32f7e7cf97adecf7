package io.timecoin.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
    private final List<String> reading = new ArrayList<>();
    private long nanos;
    private final LoopClock clock =
            new LoopClock() {
                @Override
                public Instant now() {
                    return Instant.EPOCH;
                }

                @Override
                public long nanoTime() {
                    return nanos;
                }
            };
    private final Inbox inbox = new Inbox(clock, () -> reading.add("pause"), () -> reading.add("resume"));

    @Test
    void readingPausesAtTheHighWatermarkAndResumesAtTheLowOne() {
        while (inbox.size() < Inbox.PAUSE_AT) {
            assertThat(reading).isEmpty();
            inbox.add(new NodeEvent.Started());
        }
        while (inbox.size() > Inbox.RESUME_AT) {
            assertThat(reading).containsExactly("pause");
            assertThat(inbox.poll()).isNotNull();
        }

        assertThat(reading).containsExactly("pause", "resume");
    }

    @Test
    void theDelayIsTheAgeOfTheOldestEntry() {
        nanos = 2;
        inbox.add(new NodeEvent.Started());
        nanos = 7;
        inbox.add(new NodeEvent.Started());

        assertThat(inbox.delay()).isEqualTo(Duration.ofNanos(5));
    }
}
