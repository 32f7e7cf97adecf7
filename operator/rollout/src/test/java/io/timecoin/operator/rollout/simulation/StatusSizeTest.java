package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.operator.rollout.Networks;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every status is sent to etcd and to every watcher, and objects are limited to 1.5 MB. */
class StatusSizeTest {
    private static final int LONGEST_HISTORY = 100;

    @Test
    @Tag("slow")
    void aHundredMasternodesInARolloutWithAFullHistoryStayUnder256Kilobytes() {
        String image = "registry.example/" + "long-name/".repeat(15) + "time-node:1.1.0";
        Scenario scenario = Scenario.running(Networks.gold(100));
        scenario.upgrade(image, Behaviour.CANNOT_HANDSHAKE).runUntilWave(1);
        RolloutRecord failed =
                new RolloutRecord(
                        "0123456789",
                        image,
                        RolloutOutcome.ROLLED_BACK,
                        "x".repeat(500),
                        Instant.EPOCH,
                        TimeSpan.ofSeconds(600),
                        4,
                        0,
                        null);

        String stored =
                FakeOperator.write(
                        scenario.status().toBuilder().history(Collections.nCopies(LONGEST_HISTORY, failed)).build());

        assertThat(stored.getBytes(StandardCharsets.UTF_8).length).isLessThan(256_000);
    }
}
