package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.BackupSpec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Instant;
import java.util.Optional;

/**
 * Reconciles the CronJob of {@code spec.backup}. Its failures are reported and never block the masternodes.
 *
 * @param before the stored status
 */
public record ScheduledBackups(
        TimeNetwork network, Applier applier, TimeNetworkStatus before, Instant now) {
    /**
     * Creates, repairs or deletes the CronJob; returns the backups' health if the spec enables them.
     *
     * @param stable the last revision that passed every gate; backups never use an unverified image
     */
    public Optional<BackupHealth> reconcile(Optional<RevisionContent> stable) {
        BackupSpec spec = network.getSpec().backup();
        if (spec == null) {
            ConditionType.BACKED_UP
                    .findIn(before)
                    .ifPresent(_ -> applier.deleteIfOwned(NodeJobs.backupsReference(network)));
            return Optional.empty();
        }
        if (stable.isEmpty()) {
            return Optional.of(BackupHealth.noneYet());
        }
        try {
            PodTemplateSpec pool = stable.get().pools().sequencedValues().getFirst();
            return Optional.of(
                    evaluate(
                            spec,
                            applier.ensure(
                                    NodeJobs.backups(network, spec, pool), Optional.empty())));
        } catch (IncidentException e) {
            return Optional.of(
                    BackupHealth.noneYet().with(e.incident().toCondition(ConditionType.BACKED_UP)));
        }
    }

    /** Reports on backups without writing anything. */
    public Optional<BackupHealth> observe() {
        return Optional.ofNullable(network.getSpec().backup())
                .map(spec ->
                        applier.read(NodeJobs.backupsReference(network))
                                .map(live -> evaluate(spec, live))
                                .orElseGet(BackupHealth::noneYet));
    }

    private BackupHealth evaluate(BackupSpec spec, CronJob live) {
        boolean failedBefore =
                ConditionType.BACKED_UP
                        .findIn(before)
                        .filter(ConditionReason.BACKUP_FAILED::matches)
                        .isPresent();
        BackupHealth health = BackupHealth.of(live, failedBefore, now);
        return applier.read(PersistentVolumeClaim.class, spec.claimName()).isPresent()
                ? health
                : health.with(
                        ConditionResult.no(
                                ConditionType.BACKED_UP,
                                ConditionReason.CLAIM_MISSING,
                                "there is no PersistentVolumeClaim %s: create it, or correct spec.backup.claimName"
                                        .formatted(spec.claimName())));
    }
}
