package io.timecoin.operator.controller.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.api.text.SecretMask;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.CheckJobStage;
import io.timecoin.crds.v1alpha1.status.CheckJobStatus;
import io.timecoin.crds.v1alpha1.status.CheckJobStep;
import io.timecoin.operator.rollout.network.CheckJobResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserCheckJobTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final CheckJobStatus RUN =
            new CheckJobStatus(
                    "smoke", CheckJobStage.FIRST_WAVE, "gold-0", Instant.EPOCH, CheckJobStep.RUNNING, null, null);

    private final Job job =
            UserCheckJob.of(
                    TimeNetworkCodec.parse(
                            """
                            apiVersion: time-coin.io/v1alpha1
                            kind: TimeNetwork
                            metadata: {name: testnet, namespace: coins, uid: a}
                            spec:
                              image: time-node:2
                              chain: {network: Testnet}
                              masternodes: [{name: gold, tier: Gold}]
                            """),
                    RUN,
                    YAML.unmarshal(
                            """
                            metadata: {labels: {team: shop}}
                            spec:
                              backoffLimit: 6
                              parallelism: 3
                              ttlSecondsAfterFinished: 0
                              template:
                                spec:
                                  restartPolicy: OnFailure
                                  containers:
                                    - name: check
                                      env: [{name: TIME_RPC_URL, value: other}, {name: URL, value: "$(TIME_RPC_URL)/ws"}]
                                    - {name: proxy}
                            """,
                            JobTemplateSpec.class),
                    "http://gold:24101",
                    Optional.of("next"));

    @Test
    void makesOneAttemptWithTheUrlAndAReferenceToTheToken() {
        assertThat(job.getMetadata().getLabels()).containsEntry("team", "shop");
        assertThat(job.getSpec().getBackoffLimit()).isZero();
        assertThat(job.getSpec().getParallelism()).isNull();
        assertThat(job.getSpec().getActiveDeadlineSeconds()).isEqualTo(600);
        assertThat(job.getSpec().getTtlSecondsAfterFinished()).isPositive();
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        assertThat(pod.getRestartPolicy()).isEqualTo("Never");
        List<EnvVar> variables = pod.getContainers().getFirst().getEnv();
        assertThat(variables.getFirst().getValueFrom().getSecretKeyRef())
                .isEqualTo(new SecretKeySelector("next", "testnet-rpc-client", false));
        assertThat(variables)
                .filteredOn(one -> one.getName().equals("TIME_RPC_URL"))
                .map(EnvVar::getValue)
                .containsExactly("http://gold:24101");
        assertThat(variables.getLast().getName()).isEqualTo("URL");
        assertThat(pod.getContainers().getLast().getEnv()).isEmpty();
    }

    @Test
    void quotesTheFirstContainerInOneMaskedLineWhileASidecarRuns() {
        assertThat(resultOf(ended(1, "refused\\n" + TOKEN)))
                .isEqualTo(
                        new CheckJobResult.Exited(
                                1, "Job %s exited with 1: refused ***".formatted(job.getMetadata().getName())));
    }

    @Test
    void masksATokenBeforeItCutsTheMessage() {
        assertThat(resultOf(ended(1, "x".repeat(480) + TOKEN + "y".repeat(4_000))).toString())
                .doesNotContain("0123")
                .hasSizeLessThan(600);
    }

    @Test
    void theExitOfAPodThatWasStoppedIsNoVerdict() {
        assertThat(resultOf("conditions: [{type: DisruptionTarget, status: 'True'}], " + ended(1, "stopped")))
                .isInstanceOf(CheckJobResult.NoVerdict.class);

        expire("2027-01-01T00:00:00Z");
        assertThat(resultOf(ended(0, "stopped")).toString()).contains("has not ended within 600 s");
    }

    @Test
    void aVerdictOutlastsTheDeadlineThatASidecarRunsInto() {
        expire("2027-01-01T00:09:00Z");
        assertThat(resultOf(ended(0, "fine"))).isInstanceOf(CheckJobResult.Exited.class);
    }

    @Test
    void aContainerThatNeverRunsGivesNoVerdict() {
        assertThat(resultOf("phase: Pending")).isEqualTo(new CheckJobResult.Pending());
        assertThat(
                        resultOf(
                                        "phase: Pending, containerStatuses: [{name: check, state: {waiting: {reason: ErrImagePull, message: denied}}}]")
                                .toString())
                .contains("NoVerdict", "ErrImagePull: denied");
        assertThat(resultOf("phase: Failed, initContainerStatuses: [{name: init, state: {terminated: {exitCode: 1}}}]"))
                .isInstanceOf(CheckJobResult.NoVerdict.class);
    }

    private void expire(String start) {
        job.setStatus(
                YAML.unmarshal(
                        "startTime: '%s'\nconditions: [{type: Failed, status: 'True', reason: DeadlineExceeded}]"
                                .formatted(start),
                        JobStatus.class));
    }

    private static String ended(int code, String message) {
        return "phase: Running, containerStatuses: [{name: proxy, state: {running: {}}}, {name: check, state: {terminated: {exitCode: %d, finishedAt: '2027-01-01T00:10:00Z', message: \"%s\"}}}]"
                .formatted(code, message);
    }

    private CheckJobResult resultOf(String status) {
        Pod pod = YAML.unmarshal("metadata: {name: pod}\nstatus: {" + status + "}", Pod.class);
        return UserCheckJob.resultOf(job, List.of(pod), SecretMask.ofSecrets(List.of(TOKEN)));
    }
}
