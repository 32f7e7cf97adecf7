package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.NodeEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
    private final List<String> reading = new ArrayList<>();
    private final Inbox inbox = new Inbox(() -> reading.add("pause"), () -> reading.add("resume"));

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
}
