package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Scheduled backups, and restoring a network from one. */
@ExtendWith(ApiServer.class)
@Execution(ExecutionMode.CONCURRENT)
class BackupIT {
    private static final String NAME = "testnet-backup";
    private static final String RESTORE = "  restore: {claimName: backups, rewind: true}\n";

    private static String scheduled(String schedule) {
        return TestCluster.YAML + "  backup: {schedule: '%s', claimName: backups}\n".formatted(schedule);
    }

    @Test
    void conditionReportsWhyBackupsFail(ApiServer.Running server) {
        try (TestCluster cluster = TestCluster.installed(server)) {
            cluster.bootstrap(scheduled("at night"));
            assertThat(cluster.awaitCondition("BackedUp", "ObjectRefused").getMessage()).contains("spec.schedule");

            cluster.apply(scheduled("@daily"), Behaviour.GOOD);
            cluster.awaitCondition("BackedUp", "ClaimMissing");
            CronJob backups = cluster.find(CronJob.class, NAME).orElseThrow();
            assertThat(backups.getSpec().getJobTemplate().getSpec().getTemplate().getSpec().getVolumes())
                    .extracting(Volume::getName)
                    .contains("backups")
                    .doesNotContain("key", "data");

            cluster.createClaim("backups");
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(1);
            ran(cluster, now.toString(), now.minus(Duration.ofDays(1)).toString());
            cluster.awaitCondition("BackedUp", "BackupFailed");
            ran(cluster, now.toString(), now.toString());
            assertThat(cluster.awaitCondition("BackedUp", "AsExpected").getMessage()).contains(now.toString());
            assertThat(cluster.gauge("time.operator.backup.last.success.timestamp.seconds"))
                    .isEqualTo((double) now.getEpochSecond());

            countsABackupDespiteAnInjectedContainer(cluster, now);
            cancelsABackupForHibernation(cluster);

            cluster.apply(TestCluster.YAML, Behaviour.GOOD);
            cluster.awaitTrue("without backups", () -> cluster.find(CronJob.class, NAME).isEmpty());
        }
    }

    @Test
    void noKeysAreGeneratedForANetworkAwaitingRestore(ApiServer.Running server) {
        try (TestCluster cluster = TestCluster.installed(server)) {
            cluster.apply(TestCluster.YAML + RESTORE, Behaviour.GOOD);

            assertThat(cluster.awaitCondition("Degraded", "RestoreFailed").getMessage()).contains("testnet-genesis");
            assertThat(cluster.all(Secret.class)).isEmpty();
        }
    }

    @Test
    void noMasternodeStartsBeforeAllAreRestored(ApiServer.Running server) {
        String hash = "ab".repeat(32);
        String joined =
                TestCluster.YAML.replace(
                                "blockInterval: 1s",
                                "join: {genesisHash: %s, trusted: {height: 3, hash: %s}}".formatted(hash, hash))
                        + "  peers: [{address: 'seed.example:24100'}]\n"
                        + RESTORE.replace("true", "false");
        try (TestCluster cluster = TestCluster.installed(server)) {
            cluster.stopControllers();
            cluster.createClaim("backups");
            cluster.apply(joined, Behaviour.GOOD);

            Job source = awaitJob(cluster, "gold-0");
            assertThat(claimsOf(source)).containsExactlyInAnyOrder("backups", "data-testnet-gold-0-0");
            serve(cluster, source);

            List<Job> others = Stream.of("gold-1", "silver-0", "free-0").map(name -> awaitJob(cluster, name)).toList();
            for (Job job : others) {
                PodTemplateSpec pod = job.getSpec().getTemplate();
                assertThat(claimsOf(job))
                        .as("nothing ties it to the backup's host")
                        .singleElement()
                        .asString()
                        .startsWith("data-");
                assertThat(pod.getSpec().getInitContainers().getLast().getArgs()).contains("10.0.0.7");
                assertThat(pod.getSpec().getTopologySpreadConstraints())
                        .isNotEmpty()
                        .allSatisfy(spread ->
                                assertThat(pod.getMetadata().getLabels())
                                        .containsAllEntriesOf(spread.getLabelSelector().getMatchLabels()));
                assertThat(cluster.all(StatefulSet.class)).isEmpty();
                cluster.succeed(job);
            }

            cluster.awaitTrue("started", () -> !cluster.all(StatefulSet.class).isEmpty());
            assertThat(cluster.all(Job.class)).isEmpty();
        }
    }

    private static void countsABackupDespiteAnInjectedContainer(TestCluster cluster, Instant last) {
        InjectedPod.endedIn(cluster, schedule(cluster, "failing"), 1, "INFO dialling\ntime-node: no block\n")
                .awaitStop();
        assertThat(cluster.awaitCondition("BackedUp", "BackupFailed").getMessage())
                .isEqualTo("the last backup Job failed: no block");

        InjectedPod.endedIn(cluster, schedule(cluster, "passing"), 0, "");
        cluster.awaitTrue("room for the next", () -> cluster.find(Job.class, "passing").isEmpty());
        assertThat(cluster.awaitCondition("BackedUp", "AsExpected").getMessage()).doesNotContain(last.toString());
    }

    private static void cancelsABackupForHibernation(TestCluster cluster) {
        schedule(cluster, "fetching");

        cluster.apply(scheduled("@daily") + "  hibernated: true\n", Behaviour.GOOD);

        cluster.awaitTrue("cancelled", () -> cluster.find(Job.class, "fetching").isEmpty());
    }

    /** Creates a Job and lists it as active, as the CronJob controller would. */
    static Job schedule(TestCluster cluster, String name) {
        CronJob backups = cluster.find(CronJob.class, NAME).orElseThrow();
        Job job =
                new JobBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(cluster.namespace())
                        .endMetadata()
                        .withSpec(backups.getSpec().getJobTemplate().getSpec())
                        .build();
        job.addOwnerReference(backups);
        backups.getStatus().setActive(List.of(new ObjectReferenceBuilder().withName(name).build()));
        cluster.client.resource(backups).updateStatus();
        return cluster.client.resource(job).create();
    }

    static Job awaitJob(TestCluster cluster, String masternode) {
        String name = "testnet-" + masternode + "-restore";
        cluster.awaitTrue(name, () -> cluster.find(Job.class, name).isPresent());
        return cluster.find(Job.class, name).orElseThrow();
    }

    private static List<String> claimsOf(Job job) {
        return job.getSpec().getTemplate().getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(claim -> claim.getClaimName())
                .toList();
    }

    /** Simulates the Job controller and the kubelet. The namespace enforces the restricted Pod Security Standard. */
    private static void serve(TestCluster cluster, Job job) {
        PodTemplateSpec template = job.getSpec().getTemplate();
        Pod pod =
                cluster.client
                        .resource(
                                new PodBuilder()
                                        .withMetadata(template.getMetadata())
                                        .editMetadata()
                                        .withName("source")
                                        .withNamespace(cluster.namespace())
                                        .endMetadata()
                                        .withSpec(template.getSpec())
                                        .build())
                        .create();
        cluster.client
                .resource(
                        pod.edit()
                                .editStatus()
                                .withPodIP("10.0.0.7")
                                .addNewCondition()
                                .withType("Ready")
                                .withStatus("True")
                                .endCondition()
                                .endStatus()
                                .build())
                .updateStatus();
    }

    /** Writes the status as the CronJob controller would. */
    private static void ran(TestCluster cluster, String scheduledAt, String succeededAt) {
        CronJob told =
                cluster.find(CronJob.class, NAME)
                        .orElseThrow()
                        .edit()
                        .withNewStatus()
                        .withLastScheduleTime(scheduledAt)
                        .withLastSuccessfulTime(succeededAt)
                        .endStatus()
                        .build();
        cluster.client.resource(told).updateStatus();
    }
}
