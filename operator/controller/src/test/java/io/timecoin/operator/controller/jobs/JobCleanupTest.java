package io.timecoin.operator.controller.jobs;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.RepairStatus;
import io.timecoin.crds.v1alpha1.status.RepairStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.controller.StubApi;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.resources.MasternodeIdentity;
import io.timecoin.operator.controller.resources.MasternodeStatefulSet;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.controller.resources.VolumeClaim;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends Jobs that would keep running, also where the API server refuses the patches for that. */
class JobCleanupTest {
    private static final String BACKUP = "backup: {schedule: '0 3 * * *', claimName: backups}";
    private static final String SUCCEEDED = "{name: node, state: {terminated: {exitCode: 0}}}";

    @AutoClose private StubApi api;

    @BeforeEach
    void startApi() throws IOException {
        api = new StubApi();
    }

    @ParameterizedTest
    @CsvSource({"true, resumed-at", "false, last-backup"})
    void aRefusedAnnotationOfTheCronJobIsReportedAndBlocksNothing(boolean wasSuspended, String annotation) {
        Applier applier = api.applier(BACKUP);
        addCronJob(wasSuspended);
        addPod("first", SUCCEEDED);
        api.refuse("PATCH cronjobs/.*" + annotation + ".*", 403);

        ConditionResult result =
                new ScheduledBackups(
                                applier.network(),
                                applier,
                                TimeNetworkStatus.builder().build(),
                                Optional::empty,
                                Instant.EPOCH)
                        .reconcile(Optional.of(RevisionContent.of(applier.network())), Optional.empty())
                        .orElseThrow()
                        .result();

        assertThat(result.reason()).isEqualTo(ConditionReason.OBJECT_REFUSED);
        assertThat(result.message()).contains(StubApi.REFUSAL);
    }

    @Test
    void hibernationCancelsAFetchButNotAnUpload() {
        addJob("first", "cron");
        addJob("second", "cron");
        BackupPods pods =
                new BackupPods(
                        List.of(
                                addPod("first", "{name: transfer, state: {running: {}}}"),
                                addPod("second", "{name: transfer, state: {waiting: {}}}")));

        new BackupCleanup(api.applier(BACKUP), addCronJob(true), pods).cancelFetches();

        assertThat(api.writes("DELETE")).singleElement().asString().contains("jobs/second");
    }

    @Test
    void aRepairSaysThatItsPodHoldsTheVolumeUntilItCanBeStopped() {
        Applier applier = api.applier("");
        Job job = addJob("testnet-repair", "1f1e2d3c");
        addPod("testnet-repair", SUCCEEDED);
        api.refuse("PATCH pods/.*", 403);

        RepairStatus refused = Repair.status(applier, "gold-0 verify", job);

        assertThat(refused.step()).isEqualTo(RepairStep.SUCCEEDED);
        assertThat(refused.message()).contains("holds the volume", StubApi.REFUSAL, "remove the annotation");

        api.refuseNothing();

        assertThat(Repair.status(applier, "gold-0 verify", job).message())
                .isEqualTo("see kubectl logs job/testnet-repair -c node");
    }

    /** The next masternode's Job may need the Pod's share of a quota. Here it fails for lack of a backup claim. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFinishedRestoreJobIsDeletedEarlyOnlyIfItsPodCannotBeStopped(boolean isRefused) {
        Applier applier = api.applier("restore: {claimName: backups, rewind: true}");
        BackupRestore restore =
                new BackupRestore(
                        applier.network(), Objects.requireNonNull(applier.network().getSpec().restore()), applier);
        api.add(
                PersistentVolumeClaim.class,
                "metadata: {name: data-testnet-gold-0-0, annotations: {time-coin.io/restored: 'true'}}");
        addJob("testnet-gold-0-restore", "1f1e2d3c");
        addPod("testnet-gold-0-restore", SUCCEEDED);
        if (isRefused) {
            api.refuse("PATCH pods/.*", 403);
        }
        List<StatefulSet> sets = List.of(addStatefulSet("gold-0"), addStatefulSet("gold-1"));

        assertThatThrownBy(() -> restore.reconcile(sets, Optional.empty()))
                .hasMessageContaining("there is no PersistentVolumeClaim backups");

        assertThat(api.writes("PATCH pods")).hasSize(1);
        assertThat(api.writes("DELETE jobs/testnet-gold-0-restore")).hasSize(isRefused ? 1 : 0);
    }

    @Test
    void aRestoreWhoseClaimGetsNoClassSaysWhatToDo() throws Exception {
        Applier applier = api.applier("restore: {claimName: backups, rewind: true}");
        TimeNetwork network = applier.network();
        BackupRestore restore =
                new BackupRestore(network, Objects.requireNonNull(network.getSpec().restore()), applier);
        StatefulSet set =
                MasternodeStatefulSet.of(
                        network,
                        new MasternodeIdentity("gold-0", "gold", Tier.GOLD, PublicKey.fromHex("ab".repeat(32))),
                        RevisionContent.of(network),
                        new VolumeClaim("1Gi", null, VolumeClaim.READ_WRITE_ONCE, ReclaimPolicy.DELETE),
                        "00ff",
                        false);
        api.add(PersistentVolumeClaim.class, "metadata: {name: backups}\nspec: {}");
        api.add(
                PersistentVolumeClaim.class,
                "metadata: {name: data-testnet-gold-0-0, annotations: {time-coin.io/restored: 'false'}}\nspec: {}");
        Job job = new RestoreJobs(network, restore.spec()).direct(set);
        job.getSpec().setTemplate(NodeJobs.withHash(job.getSpec().getTemplate()));
        job.getMetadata().setUid("job");
        api.add(Job.class, KUBERNETES.asYaml(job));
        api.add(
                Pod.class,
                "metadata: {name: restore}\nspec: {}\nstatus: {phase: Pending, conditions: [{reason: Unschedulable, message: unbound claims}]}");

        assertThat(restore.reconcile(List.of(set), Optional.empty()).orElseThrow())
                .contains("unbound claims; the cluster has no default StorageClass");
    }

    private StatefulSet addStatefulSet(String masternode) {
        return api.add(
                StatefulSet.class,
                """
                metadata: {name: testnet-%1$s, labels: {time-coin.io/masternode: %1$s}}
                spec: {volumeClaimTemplates: [{metadata: {name: data}}]}
                """
                        .formatted(masternode));
    }

    private CronJob addCronJob(boolean isSuspended) {
        return api.add(
                CronJob.class,
                """
                metadata: {name: testnet-backup, uid: cron, resourceVersion: '1', ownerReferences: [{uid: 1f1e2d3c}]}
                spec: {suspend: %s}
                status: {active: [{name: first}, {name: second}]}
                """
                        .formatted(isSuspended));
    }

    private Job addJob(String name, String ownerUid) {
        return api.add(
                Job.class, "metadata: {name: %s, uid: job, ownerReferences: [{uid: %s}]}".formatted(name, ownerUid));
    }

    /** Adds a running Pod with an injected container, and this status of its own. */
    private Pod addPod(String job, String containerStatus) {
        return api.add(
                Pod.class,
                """
                metadata: {name: %1$s, creationTimestamp: "2026-11-01T03:00:00Z", labels: {batch.kubernetes.io/job-name: %1$s}}
                spec: {containers: [{name: proxy}, {name: node, args: [/var/backups/time/testnet-1f1e2d3c]}]}
                status: {phase: Running, containerStatuses: [%2$s]}
                """
                        .formatted(job, containerStatus));
    }
}
