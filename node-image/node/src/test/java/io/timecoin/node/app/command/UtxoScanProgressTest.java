package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UtxoScanProgressTest {
    @Test
    void itTellsEveryFewSecondsWhatIsLeft() {
        List<String> lines = new ArrayList<>();
        AtomicLong nanos = new AtomicLong();
        UtxoScanProgress progress = new UtxoScanProgress(lines::add, nanos::get);

        for (int second = 1; second <= 8; second++) {
            nanos.set(Duration.ofSeconds(second).toNanos());
            progress.accept(second / 12.0);
        }

        assertThat(lines)
                .containsExactly(
                        "25 % of the UTXO set, about 9 s left",
                        "50 % of the UTXO set, about 6 s left");
    }
}
