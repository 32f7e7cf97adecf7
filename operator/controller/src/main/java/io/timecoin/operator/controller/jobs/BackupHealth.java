package io.timecoin.operator.controller.jobs;

import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.timecoin.operator.controller.observe.PodScheduling;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the health of a network's scheduled backups.
 *
 * @param result the condition {@code BackedUp}
 * @param lastSuccess when the newest backup was completed
 */
public record BackupHealth(ConditionResult result, Optional<Instant> lastSuccess) {

    /** How long after its scheduled time a backup may complete. A Job fetches only new blocks, which takes minutes. */
    static final Duration GRACE = Duration.ofHours(1);

    /** Annotation of the CronJob: when it resumed after a hibernation. No backup was due before that. */
    static final String RESUMED_AT = "time-coin.io/resumed-at";

    /** Parses CronJob schedules, except {@code @every}. */
    private static final CronParser CRON =
            new CronParser(
                    CronDefinitionBuilder.defineCron()
                            .withMinutes()
                            .and()
                            .withHours()
                            .and()
                            .withDayOfMonth()
                            .and()
                            .withMonth()
                            .and()
                            .withDayOfWeek()
                            .withValidRange(0, 7)
                            .withMondayDoWValue(1)
                            .withIntMapping(7, 0)
                            .and()
                            .withSupportedNicknameHourly()
                            .withSupportedNicknameDaily()
                            .withSupportedNicknameMidnight()
                            .withSupportedNicknameWeekly()
                            .withSupportedNicknameMonthly()
                            .withSupportedNicknameYearly()
                            .withSupportedNicknameAnnually()
                            .instance());

    /** Returns the health before the first backup. */
    static BackupHealth noneYet() {
        return new BackupHealth(
                ConditionResult.unknown(
                        ConditionType.BACKED_UP,
                        ConditionReason.NO_BACKUP_YET,
                        "the first backup follows spec.backup.schedule once the network runs"),
                Optional.empty());
    }

    /**
     * Evaluates the status of the CronJob and of its Pods.
     *
     * @param failedBefore whether the stored condition reports a failed Job, which holds while the next one runs
     */
    static BackupHealth of(CronJob backups, BackupPods pods, boolean failedBefore, Instant now) {
        CronJobStatus status = Optional.ofNullable(backups.getStatus()).orElseGet(CronJobStatus::new);
        Optional<Instant> made =
                later(
                        Optional.ofNullable(status.getLastSuccessfulTime()).map(Instant::parse),
                        CompletedBackup.recordedIn(backups).map(CompletedBackup::time));
        Optional<Instant> owedAfter =
                later(made, Labels.findAnnotation(backups, RESUMED_AT).flatMap(Timestamps::parse));
        Instant since = owedAfter.orElseGet(() -> Timestamps.createdAt(backups));
        Optional<Instant> unfinished =
                Optional.ofNullable(status.getLastScheduleTime())
                        .map(Instant::parse)
                        .filter(owedAfter.orElse(Instant.MIN)::isBefore);
        ConditionType type = ConditionType.BACKED_UP;
        String logs = "kubectl logs --all-containers -l %s=backup".formatted(Labels.MASTERNODE);
        Optional<String> cause = pods.failure(made);
        if (cause.isPresent() || (unfinished.isPresent() && (status.getActive().isEmpty() || failedBefore))) {
            String message = "the last backup Job failed: " + cause.orElse("see " + logs);
            return new BackupHealth(ConditionResult.no(type, ConditionReason.BACKUP_FAILED, message), made);
        }
        Optional<Instant> missed =
                next(backups.getSpec().getSchedule(), since)
                        .or(() -> unfinished)
                        .filter(due -> due.plus(GRACE).isBefore(now))
                        .filter(_ -> !Boolean.TRUE.equals(backups.getSpec().getSuspend()));
        if (missed.isPresent()) {
            String advice =
                    PodScheduling.unschedulable(pods.pods())
                            .orElse(
                                    "see kubectl describe cronjob %s, and %s"
                                            .formatted(backups.getMetadata().getName(), logs));
            String message = "the backup that was due at %s has not completed: %s".formatted(missed.get(), advice);
            return new BackupHealth(ConditionResult.no(type, ConditionReason.BACKUP_OVERDUE, message), made);
        }
        if (made.isEmpty()) {
            return noneYet();
        }
        String message = "the last backup completed at " + made.get();
        return new BackupHealth(ConditionResult.yes(type, ConditionReason.AS_EXPECTED, message), made);
    }

    private static Optional<Instant> later(Optional<Instant> one, Optional<Instant> other) {
        return Stream.concat(one.stream(), other.stream()).max(Comparator.naturalOrder());
    }

    /** Returns the next scheduled time; empty for a schedule that only Kubernetes can parse. */
    private static Optional<Instant> next(String schedule, Instant after) {
        try {
            return ExecutionTime.forCron(CRON.parse(schedule.replace('?', '*')))
                    .nextExecution(after.atZone(ZoneOffset.UTC))
                    .map(ZonedDateTime::toInstant);
        } catch (IllegalArgumentException unknownSyntax) {
            return Optional.empty();
        }
    }

    /** Returns the health while the network hibernates: no backup can be made, so none is missing. */
    BackupHealth whileHibernated() {
        return result.reason() == ConditionReason.AS_EXPECTED
                ? this
                : with(
                        ConditionResult.unknown(
                                ConditionType.BACKED_UP,
                                ConditionReason.HIBERNATED,
                                "backups are suspended until the network has resumed"));
    }

    BackupHealth with(ConditionResult other) {
        return new BackupHealth(other, lastSuccess);
    }
}
