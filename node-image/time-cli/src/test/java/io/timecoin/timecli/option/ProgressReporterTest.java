package io.timecoin.timecli.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {
    @Test
    void slowWorkIsReportedEveryTwoSeconds() {
        List<String> lines = new ArrayList<>();
        AtomicLong seconds = new AtomicLong();
        ProgressReporter progress = new ProgressReporter(lines::add, () -> Instant.ofEpochSecond(seconds.get()));

        for (; seconds.get() < 6; seconds.incrementAndGet()) {
            progress.accept("at " + seconds);
        }

        assertThat(lines).containsExactly("at 2", "at 4");
    }
}
