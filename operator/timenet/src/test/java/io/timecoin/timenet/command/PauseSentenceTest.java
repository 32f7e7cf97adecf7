package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code timenet pause} calls nothing paused whose waves go on. */
class PauseSentenceTest {
    @ParameterizedTest
    @CsvSource({"RollingBack, true, true", "RollingBack, false, false", "Upgrading, false, false"})
    void itSaysThatARequestedRollbackContinues(String step, boolean isRequested, boolean continues, @TempDir Path home)
            throws IOException {
        try (Places places = new Places(home)) {
            places.create("prod/live/testnet", true);
            places.prod.edit(
                    Places.keyOf("prod/live/testnet"),
                    network -> {
                        network.withObject("/status").put("observedGeneration", 9);
                        network.withObject("/status/rollout")
                                .put("step", step)
                                .put("abortedAt", isRequested ? Instant.EPOCH.toString() : null)
                                .remove("hold");
                    });

            String said = places.run("pause --on current").output();

            assertThat(said).contains("timenet resume --on current ends the pause");
            assertThat(said.contains("the rollback that was requested continues")).as(said).isEqualTo(continues);
        }
    }
}
