package io.timecoin.operator.controller.jobs;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.timecoin.crds.v1alpha1.status.RepairStep;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobOutcomeTest {
    private static final Job RUNNING = new Job();
    private static final Job FAILED =
            new JobBuilder()
                    .withNewStatus()
                    .addNewCondition()
                    .withType("Failed")
                    .withStatus("True")
                    .withReason("BackoffLimitExceeded")
                    .endCondition()
                    .endStatus()
                    .build();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Running | running: {} | running: {} | RUNNING | false
                    Running | terminated: {exitCode: 1} | running: {} | RUNNING | false
                    Running | running: {} | terminated: {exitCode: 0} | SUCCEEDED | true
                    Pending | waiting: {reason: ErrImagePull} | terminated: {exitCode: 0} | SUCCEEDED | true
                    Running | running: {} | terminated: {exitCode: 3} | FAILED | true
                    Failed | terminated: {exitCode: 137} | terminated: {exitCode: 0} | SUCCEEDED | false
                    """)
    void anInjectedContainerDoesNotCount(String phase, String proxy, String node, RepairStep step, boolean isLeftOver) {
        Pod pod = pod(phase, proxy, node);

        assertThat(JobOutcome.step(phase.equals("Failed") ? FAILED : RUNNING, List.of(pod))).isEqualTo(step);
        assertThat(JobOutcome.isLeftOver(pod)).isEqualTo(isLeftOver);
        assertThat(JobOutcome.startFailure(List.of(pod))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    exitCode: 1, message: "INFO dialling\\nINFO dialling\\ntime-node: no block\\n  for 3m\\n" | no block for 3m
                    exitCode: 1, message: "WARN no logger\\nthe bucket does not exist\\n" | the bucket does not exist
                    exitCode: 143, reason: Error, message: INFO dialling | container node ended with exit code 143 (Error)
                    exitCode: 137, reason: OOMKilled, message: INFO dialling | container node ended with exit code 137 (OOMKilled)
                    exitCode: 1, reason: Error | container node ended with exit code 1 (Error)
                    """)
    void theCauseIsOneLineAboutTheOperatorsContainer(String ended, String cause) {
        Pod stopped = pod("Failed", "terminated: {exitCode: 137}", "terminated: {" + ended + "}");
        stopped.getSpec().setActiveDeadlineSeconds(1L);
        stopped.getStatus().setMessage("Pod was active on the node longer than its deadline");

        assertThat(JobOutcome.failure(FAILED, List.of(stopped))).isEqualTo(cause);
    }

    @Test
    void aJobWhosePodWasDeletedIsReported() {
        assertThat(JobOutcome.failure(FAILED, List.of())).isEqualTo("its Pod is gone (BackoffLimitExceeded)");
    }

    @Test
    void anUploadIsRememberedAfterItsLeftoverPodIsGone() {
        Pod upload =
                parse(
                        """
                        spec: {containers: [{name: proxy}, {name: transfer, args: [upload-backup, --url, "s3://b/p"]}]}
                        status:
                          phase: Running
                          containerStatuses: [{name: transfer, state: {terminated: {exitCode: 0, finishedAt: "2026-11-01T03:00:09Z"}}}]
                        """);
        CompletedBackup backup = new CompletedBackup(Instant.parse("2026-11-01T03:00:09Z"), Optional.of("s3://b/p"));
        CronJob recorded =
                new CronJobBuilder()
                        .withNewMetadata()
                        .addToAnnotations(CompletedBackup.ANNOTATION, backup.text())
                        .endMetadata()
                        .build();

        assertThat(new BackupPods(List.of(upload)).lastBackup(Optional.empty())).contains(backup);
        assertThat(new BackupPods(List.of()).lastBackup(Optional.of(recorded))).contains(backup);
    }

    private static Pod pod(String phase, String proxy, String node) {
        return parse(
                """
                spec: {containers: [{name: proxy}, {name: node}]}
                status: {phase: %s, containerStatuses: [{name: proxy, state: {%s}}, {name: node, state: {%s}}]}
                """
                        .formatted(phase, proxy, node));
    }

    private static Pod parse(String body) {
        String head =
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: job, creationTimestamp: "2026-11-01T03:00:00Z"}
                """;
        return KUBERNETES.unmarshal(head + body, Pod.class);
    }
}
