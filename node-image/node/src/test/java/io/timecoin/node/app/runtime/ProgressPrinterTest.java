package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.store.ProgressListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressPrinterTest {
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ProgressPrinter progress = new ProgressPrinter(lines::add, nanos::get, Duration.ofSeconds(3));

    private void report(int second, String subject, double done) {
        nanos.set(Duration.ofSeconds(second).toNanos());
        progress.report(subject, done);
    }

    @Test
    void itTellsEveryFewSecondsWhatIsLeft() {
        for (int second = 0; second <= 8; second++) {
            report(second, ProgressListener.UTXO_SET, second / 12.0);
        }

        assertThat(lines)
                .containsExactly("25 % of the UTXO set, about 9 s left", "50 % of the UTXO set, about 6 s left");
    }

    @Test
    void eachPassIsEstimatedFromItsOwnStart() {
        report(0, "the copy", 0.5);
        report(2, "the blocks", 0.5);
        report(4, "the blocks", 0.75);

        assertThat(lines).containsExactly("75 % of the blocks, about 2 s left");
    }
}
