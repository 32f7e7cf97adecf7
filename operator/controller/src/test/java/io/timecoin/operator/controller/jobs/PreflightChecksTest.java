package io.timecoin.operator.controller.jobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.StubApi;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.rollout.network.PreflightResult;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The loss of a check must not end the wait for a pull, because the waves would then begin. */
class PreflightChecksTest {
    @AutoClose private final StubApi api = new StubApi();
    private final Applier applier = api.applier("");
    private final RevisionContent revision = RevisionContent.of(applier.network());

    PreflightChecksTest() throws IOException {}

    @ParameterizedTest
    @CsvSource({"DeadlineExceeded, true", "DeadlineExceeded, false", "BackoffLimitExceeded, true"})
    void aJobThatExpiresOrLosesItsPodDuringAPullIsReplaced(String reason, boolean awaitsPull) {
        addFailedJob(reason);

        assertThat(run(awaitsPull)).isEmpty();
        assertThat(api.writes("DELETE jobs/")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    waiting: {reason: ContainerCreating} | true
                    terminated: {exitCode: 137, reason: ContainerStatusUnknown} | true
                    terminated: {exitCode: 2, message: 'time-node: log.level: is wrong'} | false
                    """)
    void aFailedPodIsReplacedDuringAPullUnlessItsCheckHasRun(String state, boolean isReplaced) {
        addFailedJob("BackoffLimitExceeded");
        api.add(
                Pod.class,
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: check}
                spec: {containers: [{name: node}]}
                status: {phase: Failed, containerStatuses: [{name: node, state: {%s}}]}
                """
                        .formatted(state));

        assertThat(run(true).isEmpty()).isEqualTo(isReplaced);
        assertThat(api.writes("DELETE jobs/")).hasSize(isReplaced ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "Normal,  Scheduled,        1, FailedCreatePodSandBox: no free address",
        "Normal,  Scheduled,        2, FailedCreatePodSandBox: no free address",
        "Warning, FailedScheduling, 3, FailedCreatePodSandBox: no free address",
        "Normal,  Pulling,          3,",
        "Warning, Failed,           3,"
    })
    void aContainerThatIsNotCreatedIsExplainedByTheLastEvent(String type, String reason, int second, String obstacle) {
        addJob("{}");
        api.add(
                Pod.class,
                """
                metadata: {name: check, namespace: chain, uid: 9a8b}
                spec: {containers: [{name: node}]}
                status: {phase: Pending, containerStatuses: [{name: node, state: {waiting: {reason: ContainerCreating}}}]}
                """);
        addEvent("Warning", "FailedCreatePodSandBox", 2);
        addEvent(type, reason, second);

        assertThat(run(true).get("gold"))
                .isEqualTo(new PreflightResult.Pulling(Optional.empty(), false, Optional.ofNullable(obstacle)));
    }

    private void addEvent(String type, String reason, int second) {
        api.add(
                Event.class,
                """
                metadata: {name: %2$s}
                type: %1$s
                reason: %2$s
                message: no free address
                lastTimestamp: '%3$s'
                """
                        .formatted(type, reason, Instant.EPOCH.plusSeconds(second)));
    }

    @Test
    void aLostPodSkipsACheckThatAwaitsNoPull() {
        addFailedJob("BackoffLimitExceeded");

        assertThat(run(false).get("gold")).isInstanceOf(PreflightResult.Skipped.class);
    }

    @ParameterizedTest
    @CsvSource({"403", "503"})
    void aJobThatCannotBeCreatedIsOnlyDelayedDuringAPull(int code) {
        api.refuse("(?s)POST jobs.*", code);

        assertThat(run(true).get("gold")).isInstanceOf(PreflightResult.Delayed.class);
        assertThat(run(false).get("gold")).isInstanceOf(PreflightResult.Skipped.class);
    }

    private void addFailedJob(String reason) {
        addJob("{conditions: [{type: Failed, status: 'True', reason: %s}]}".formatted(reason));
    }

    private void addJob(String status) {
        Job job =
                PreflightJob.of(
                        applier.network(), requireNonNull(revision.pools().get("gold")), "new@" + Instant.EPOCH);
        api.add(
                Job.class,
                """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s, namespace: chain, uid: "1", labels: {time-coin.io/network: testnet}}
                status: %s
                """
                        .formatted(job.getMetadata().getName(), status));
    }

    private Map<String, PreflightResult> run(boolean awaitsPull) {
        PreflightStatus running =
                new PreflightStatus(
                        PreflightStep.RUNNING, List.of("gold"), Instant.EPOCH, awaitsPull ? "denied" : null, null);
        RolloutStatus rollout =
                RolloutStatus.builder("new", "time-node:1.1.0", RolloutStep.UPGRADING, Instant.EPOCH)
                        .preflight(running)
                        .build();
        return new PreflightChecks(applier.network(), applier, _ -> Optional.of(revision))
                .run(TimeNetworkStatus.builder().rollout(rollout).build());
    }
}
