package io.timecoin.operator.controller.resources;

import static io.timecoin.operator.controller.resources.GoldPool.network;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import org.junit.jupiter.api.Test;

/** Customizations of a pool's Pods. */
class PodAdditionsTest {
    @Test
    void variablesComeFromSecretsAndConfigMaps() {
        Container node =
                node(
                        "env: [{name: TIME_LOG_LEVEL, valueFrom: {secretKeyRef: {name: mine, key: level}}}], envFrom: [{configMapRef: {name: others}}]");

        EnvVar level =
                node.getEnv().stream()
                        .filter(variable -> variable.getName().equals("TIME_LOG_LEVEL"))
                        .findFirst()
                        .orElseThrow();
        assertThat(level.getValue()).isNull();
        assertThat(level.getValueFrom().getSecretKeyRef().getName()).isEqualTo("mine");
        assertThat(node.getEnvFrom())
                .extracting(EnvFromSource::getConfigMapRef)
                .extracting(map -> map.getName())
                .containsExactly("others");
    }

    @Test
    void overrideOfTheMasternodeNameIsIgnoredAndReported() {
        TimeNetwork network = network("env: [{name: TIME_NAME, value: mine}, {name: TIME_LOG_LEVEL, value: debug}]");

        assertThat(pod(network).getContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().equals("TIME_NAME"))
                .singleElement()
                .satisfies(name -> assertThat(name.getValueFrom().getFieldRef()).isNotNull());
        assertThat(NodeEnvironment.ignored(network))
                .hasValueSatisfying(result ->
                        assertThat(result.message())
                                .isEqualTo(
                                        "TIME_NAME of gold: the operator sets it for each masternode; remove it from env"));
        assertThat(NodeEnvironment.ignored(network("replicas: 3"))).isEmpty();
    }

    @Test
    void serviceAccountMountsItsToken() {
        PodSpec usual = pod(network("replicas: 3"));
        PodSpec named = pod(network("serviceAccountName: reader"));

        assertThat(usual.getServiceAccountName()).isNull();
        assertThat(usual.getAutomountServiceAccountToken()).isFalse();
        assertThat(named.getServiceAccountName()).isEqualTo("reader");
        assertThat(named.getAutomountServiceAccountToken()).isNull();
    }

    @Test
    void volumesAndSidecarsAreAddedToThePod() {
        PodSpec pod =
                pod(
                        network(
                                "volumes: [{name: logs, emptyDir: {sizeLimit: 1Gi}}], volumeMounts: [{name: logs, mountPath: /logs}], initContainers: [{name: proxy, image: 'proxy:1', restartPolicy: Always}, {name: owned, image: 'owned:1', securityContext: {runAsUser: 7}}]"));

        assertThat(pod.getVolumes()).extracting(Volume::getName).contains("logs", "genesis");
        assertThat(pod.getContainers())
                .singleElement()
                .satisfies(node ->
                        assertThat(node.getVolumeMounts())
                                .extracting(VolumeMount::getMountPath)
                                .contains("/logs", PodTemplate.DATA_DIRECTORY));
        Container proxy = pod.getInitContainers().getFirst();
        assertThat(proxy.getRestartPolicy()).isEqualTo("Always");
        assertThat(proxy.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
        assertThat(pod.getInitContainers().getLast().getSecurityContext().getCapabilities()).isNull();
    }

    private static Container node(String settings) {
        return pod(network(settings)).getContainers().getFirst();
    }

    private static PodSpec pod(TimeNetwork network) {
        return requireNonNull(RevisionContent.of(network).pools().get("gold")).getSpec();
    }
}
