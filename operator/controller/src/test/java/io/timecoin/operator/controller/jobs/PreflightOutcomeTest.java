package io.timecoin.operator.controller.jobs;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightOutcomeTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    waiting: {reason: ContainerCreating} | Pulling[error=Optional.empty, isPulledAtEveryStart=false, obstacle=Optional.empty]
                    waiting: {reason: PodInitializing} | none
                    running: {} | Running
                    waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "n:1"'} | Pulling[error=Optional.empty
                    waiting: {reason: ErrImageNeverPull} | Failed[message=image n:1 is not found: ErrImageNeverPull
                    waiting: {reason: InvalidImageName} | Failed
                    waiting: {reason: ErrImagePull, message: 'failed to resolve reference "n:1": n:1: not found'} | Failed
                    waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "n:1": ErrImagePull: manifest unknown'} | Failed
                    waiting: {reason: ErrImagePull, message: pull access denied} | Pulling[error=Optional[ErrImagePull: pull access denied]
                    waiting: {reason: RegistryUnavailable, message: refused} | Pulling[error=Optional[RegistryUnavailable: refused]
                    waiting: {reason: ErrImagePull, message: 'credential helper: executable file not found'} | Pulling
                    waiting: {reason: CreateContainerConfigError, message: secret "mine" not found} | Skipped
                    terminated: {exitCode: 2, message: 'time-node: log.level: is wrong'} | Failed[message=log.level: is wrong]
                    terminated: {exitCode: 137, reason: OOMKilled} | Skipped[reason=the check exceeded the pool's memory limit]
                    terminated: {exitCode: 0} | Skipped
                    """)
    void theNodesContainerDecidesWhileASidecarRuns(String state, String result) {
        assertThat(
                        resultOf(
                                "phase: Pending, containerStatuses: [{name: mesh, state: {running: {}}}, {name: node, state: {%s}}]"
                                        .formatted(state)))
                .startsWith(result);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    phase: Pending | none
                    phase: Pending, conditions: [{reason: Unschedulable, message: no host}] | Delayed[reason=Pod check is unschedulable: no host]
                    phase: Failed, message: evicted | Skipped[reason=evicted]
                    phase: Failed, message: evicted, containerStatuses: [{name: node, state: {waiting: {reason: ContainerCreating}}}] | Skipped[reason=evicted]
                    phase: Pending, initContainerStatuses: [{name: mesh, state: {waiting: {reason: ErrImageNeverPull}}}] | Skipped[reason=container mesh
                    """)
    void aPodThatCannotRunTheCheckSkipsItUnlessItOnlyLacksAHost(String status, String result) {
        assertThat(resultOf(status)).startsWith(result);
    }

    @Test
    void aPodPullsTheImageOnceItsInjectedInitContainersHaveEnded() {
        assertThat(
                        resultOf(
                                "phase: Pending, conditions: [{type: Initialized, status: 'True'}], containerStatuses: [{name: node, state: {waiting: {reason: PodInitializing}}}]"))
                .startsWith("Pulling");
    }

    private static String resultOf(String status) {
        String pod =
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: check}
                spec: {containers: [{name: mesh, image: "mesh:1"}, {name: node, image: "n:1"}]}
                status: {%s}
                """
                        .formatted(status);
        return PreflightOutcome.of(KUBERNETES.unmarshal(pod, Pod.class)).map(String::valueOf).orElse("none");
    }
}
