package io.timecoin.timenet.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutHistoryTest {
    private static final Instant START = Instant.parse("2026-11-01T00:00:00.250Z");
    private static final RolloutRecord UNTIMED =
            new RolloutRecord("a", "node:1", RolloutOutcome.COMPLETE, null, null, null, 1, 0, null);

    @Test
    void theOldestRolloutComesFirstAndTheRunningOneLast() {
        RolloutRecord failed =
                new RolloutRecord(
                        "b",
                        "node:2",
                        RolloutOutcome.ROLLED_BACK,
                        "crash:\nno key",
                        START,
                        TimeSpan.ofSeconds(30),
                        1,
                        2,
                        null);
        TimeNetworkStatus status =
                TimeNetworkStatus.builder()
                        .history(List.of(failed, UNTIMED))
                        .rollout(
                                RolloutStatus.builder("c", "node:3", RolloutStep.UPGRADING, START.plusSeconds(60))
                                        .wave(2)
                                        .build())
                        .build();

        assertThat(RolloutHistory.of("net", false, status, START.plusSeconds(240)).table().lines())
                .containsExactly(
                        "REVISION  IMAGE   OUTCOME     STARTED               TOOK   WAVES  MISSED SLOTS  REASON",
                        "a         node:1  Complete    -                     0 s    1      0             -",
                        "b         node:2  RolledBack  2026-11-01T00:00:00Z  30 s   1      2             crash: no key",
                        "c         node:3  InProgress  2026-11-01T00:01:00Z  3 min  2      0             -");
    }

    @Test
    void theJsonHasEveryFieldEvenIfItIsUnknown() throws IOException {
        TimeNetworkStatus status = TimeNetworkStatus.builder().history(List.of(UNTIMED)).build();
        JsonMapper json = new JsonMapper();

        assertThat(json.readTree(StateFiles.toJson(RolloutHistory.of("net", true, status, START))))
                .isEqualTo(
                        json.readTree(
                                """
                                {"network": "net", "paused": true, "stableRevision": "", "rollouts": [
                                  {"revision": "a", "image": "node:1", "outcome": "Complete", "reason": "",
                                   "startedAt": "", "seconds": 0, "waves": 1, "missedSlots": 0}]}
                                """));
    }
}
