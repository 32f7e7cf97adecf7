package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupHealthTest {
    private static final String MADE = "2026-11-01T03:00:09Z";
    private static final BackupPods NO_PODS = new BackupPods(List.of());

    private static CronJob backups(String schedule, String lastScheduled, int active) {
        return new CronJobBuilder()
                .withNewMetadata()
                .withName("testnet-backup")
                .withCreationTimestamp("2026-10-01T00:00:00Z")
                .endMetadata()
                .withNewSpec()
                .withSchedule(schedule)
                .endSpec()
                .withNewStatus()
                .withLastSuccessfulTime(MADE)
                .withLastScheduleTime(lastScheduled)
                .withActive(Collections.nCopies(active, new ObjectReferenceBuilder().build()))
                .endStatus()
                .build();
    }

    private static String reason(CronJob backups, String now) {
        return BackupHealth.of(backups, NO_PODS, false, Instant.parse(now)).result().reason().text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 3 * * *", "@every 24h"})
    void aJobThatHangsIsOverdueAfterTheGrace(String schedule) {
        CronJob hanging = backups(schedule, "2026-11-02T03:00:00Z", 1);

        assertThat(reason(hanging, "2026-11-02T04:00:00Z")).isEqualTo("AsExpected");
        assertThat(reason(hanging, "2026-11-02T04:00:01Z")).isEqualTo("BackupOverdue");
    }

    @Test
    void aNewJobDoesNotHideThoseThatHungBeforeIt() {
        assertThat(reason(backups("@hourly", "2026-11-01T10:00:00Z", 1), "2026-11-01T10:00:05Z"))
                .isEqualTo("BackupOverdue");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 3 * * *|2026-11-02T03:00:00Z",
                "*/15 * ? * *|2026-11-01T03:15:00Z",
                "30 2 * * mon-fri|2026-11-02T02:30:00Z",
                "0 3 15 * 2|2026-11-03T03:00:00Z",
                "@daily|2026-11-02T00:00:00Z",
                "@weekly|2026-11-08T00:00:00Z"
            })
    void aJobThatIsNeverCreatedIsOverdue(String schedule, Instant due) {
        CronJob idle = backups(schedule, "2026-11-01T03:00:00Z", 0);
        Instant limit = due.plus(BackupHealth.GRACE);

        assertThat(reason(idle, limit.toString())).isEqualTo("AsExpected");
        BackupHealth late = BackupHealth.of(idle, NO_PODS, false, limit.plusSeconds(1));
        assertThat(late.result().message()).contains("due at " + due);
        assertThat(late.lastSuccess()).contains(Instant.parse(MADE));
    }

    @Test
    void noBackupIsDueWhileTheNetworkHibernates() {
        CronJob suspended =
                backups("@daily", "2026-11-01T00:00:00Z", 0).edit().editSpec().withSuspend(true).endSpec().build();

        assertThat(reason(suspended, "2026-12-01T00:00:00Z")).isEqualTo("AsExpected");
    }

    @Test
    void aBackupThatHibernationCancelledOrSkippedIsNotOwedAfterwards() {
        CronJob resumed = backups("@daily", "2026-11-02T00:00:00Z", 0);
        assertThat(reason(resumed, "2026-12-01T12:00:05Z")).isEqualTo("BackupFailed");

        resumed.getMetadata().setAnnotations(Map.of(BackupHealth.RESUMED_AT, "2026-12-01T12:00:00Z"));

        assertThat(reason(resumed, "2026-12-01T12:00:05Z")).isEqualTo("AsExpected");
        assertThat(reason(resumed, "2026-12-02T01:00:01Z")).isEqualTo("BackupOverdue");
    }
}
