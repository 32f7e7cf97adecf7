package io.timecoin.operator.controller.observe;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.timecoin.operator.rollout.network.ContainerState.Running;
import io.timecoin.operator.rollout.network.ContainerState.Waiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reason why a masternode is not running is reported, even if it lies in an init container. */
class PodStatusViewTest {
    private static final String NODE_WAITS = "{name: node, state: {waiting: {reason: PodInitializing}}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "waiting: {reason: ErrImagePull, message: not found} | ErrImagePull: container proxy: not found",
                "waiting: {reason: CreateContainerConfigError} | CreateContainerConfigError: container proxy",
                "waiting: {reason: PodInitializing} | PodInitializing",
                "running: {startedAt: '2026-01-01T00:00:00Z'} | PodInitializing"
            })
    void reportsTheStateOfAnInitContainer(String state, String reason) {
        assertThat(pod("{name: proxy, state: {%s}}".formatted(state), NODE_WAITS).state())
                .isEqualTo(new Waiting(reason));
    }

    @Test
    void crashLoopIsReportedWithItsLastExit() {
        String crashing =
                "{name: proxy, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3, reason: Error}}}";

        assertThat(pod(crashing, NODE_WAITS).state())
                .isEqualTo(new Waiting("CrashLoopBackOff: container proxy: it ended last with exit code 3 (Error)"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "state: {waiting: {reason: CrashLoopBackOff}}, lastState | CrashLoopBackOff",
                "state | Restarting"
            })
    void crashIsReportedWithTheLastErrorInTheLog(String field, String reason) {
        String log = "{}\\n".repeat(200) + "time-node: key.pem: there is no such key file\\n";
        PodStatusView pod =
                pod(
                        "",
                        "{name: node, %s: {terminated: {exitCode: 2, reason: Error, message: \"%s\"}}}"
                                .formatted(field, log));
        String end = "it ended last with exit code 2 (Error): key.pem: there is no such key file";

        assertThat(pod.state()).isEqualTo(new Waiting(reason + ": " + end));
        assertThat(pod.lastTermination()).contains(end);
    }

    @Test
    void sidecarStateDoesNotAffectARunningNode() {
        assertThat(
                        pod(
                                        "{name: proxy, state: {waiting: {reason: CrashLoopBackOff}}}",
                                        "{name: node, state: {running: {startedAt: '2026-01-01T00:00:00Z'}}}")
                                .state())
                .isEqualTo(new Running());
    }

    private static PodStatusView pod(String before, String node) {
        return new PodStatusView(
                KUBERNETES.unmarshal(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: testnet-gold-0-0}
                        status:
                          phase: Pending
                          initContainerStatuses: [%s]
                          containerStatuses: [%s]
                        """
                                .formatted(before, node),
                        Pod.class));
    }

    @ParameterizedTest
    @CsvSource({
        "true, False, , true",
        "true, False, NodeNotReady, true",
        "true, False, ReadinessGatesNotReady, false",
        "true, False, ContainersNotReady, false",
        "false, False, , false",
        "true, True, , false"
    })
    void aHostIsLostIfOnlyTheNodeControllerSaysThatThePodIsNotReady(
            boolean isContainerReady, String ready, String reason, boolean isLost) {
        Pod pod =
                new PodBuilder()
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus(ready)
                        .withReason(reason)
                        .endCondition()
                        .addNewContainerStatus()
                        .withName("node")
                        .withReady(isContainerReady)
                        .endContainerStatus()
                        .endStatus()
                        .build();

        assertThat(new PodStatusView(pod).hasLostHost()).isEqualTo(isLost);
    }
}
