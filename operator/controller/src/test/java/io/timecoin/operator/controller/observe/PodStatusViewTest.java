package io.timecoin.operator.controller.observe;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.timecoin.operator.rollout.network.ContainerState.Running;
import io.timecoin.operator.rollout.network.ContainerState.Waiting;
import java.util.Optional;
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    shipper | state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3, reason: Error}} | ContainersNotReady | CrashLoopBackOff: container shipper: it ended last with exit code 3 (Error)
                    shipper | state: {running: {}}              | ContainersNotReady     | container shipper runs, but has not passed its probes
                    mesh    | state: {running: {}}              | ContainersNotReady     | container mesh runs, but has not passed its probes
                    shipper | state: {running: {}}, ready: true | ReadinessGatesNotReady | as the kubelet says
                    shipper | state: {running: {}}, ready: true | ContainersNotReady     |
                    setup   | state: {terminated: {exitCode: 0}} | ContainersNotReady    |
                    """)
    void whatKeepsThePodOfARunningNodeUnreadyIsNamed(String name, String status, String reason, String cause) {
        String other = "{name: %s, %s}".formatted(name, status);
        Pod pod =
                KUBERNETES.unmarshal(
                        """
                        metadata: {name: testnet-gold-0-0}
                        spec: {initContainers: [{name: setup}, {name: shipper, restartPolicy: Always}]}
                        status:
                          phase: Running
                          conditions: [{type: Ready, status: 'False', reason: %s, message: as the kubelet says}]
                          initContainerStatuses: [%s]
                          containerStatuses: [{name: node, state: {running: {}}}, %s]
                        """
                                .formatted(reason, name.equals("mesh") ? "" : other, name.equals("mesh") ? other : ""),
                        Pod.class);

        assertThat(new PodStatusView(pod).unreadySidecar()).isEqualTo(Optional.ofNullable(cause));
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
