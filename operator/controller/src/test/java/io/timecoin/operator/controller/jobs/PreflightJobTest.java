package io.timecoin.operator.controller.jobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.controller.resources.RevisionContent;
import io.timecoin.operator.platform.ConfigCheck;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreflightJobTest {
    private final TimeNetwork network =
            TimeNetworkCodec.parse(
                    """
                    apiVersion: time-coin.io/v1alpha1
                    kind: TimeNetwork
                    metadata: {name: testnet, namespace: chain, uid: 1f1e}
                    spec:
                      image: time-node:1.0.0
                      chain: {network: Testnet}
                      rpc: {tls: {secretName: certificate}}
                      masternodes:
                      - {name: free, tier: Free}
                      - {name: silver, tier: Silver}
                      - name: gold
                        tier: Gold
                        labels: {team: pay}
                        serviceAccountName: reader
                        priorityClassName: high
                        env: [{name: TIME_LOG_LEVEL, value: debug}]
                        resources: {requests: {cpu: 50m}, limits: {memory: 8Gi}}
                        volumes: [{name: shared, persistentVolumeClaim: {claimName: shared}}]
                        volumeMounts: [{name: shared, mountPath: /shared}]
                        initContainers: [{name: proxy, image: "proxy:1", restartPolicy: Always}]
                        affinity:
                          nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}
                          podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host}]}
                    """);

    private final PodSpec gold = job("gold", "first").getSpec().getTemplate().getSpec();
    private final Container check = gold.getContainers().getFirst();

    @Test
    void theCheckGetsThePoolsSettingsButNoKeyClaimOrToken() {
        assertThat(check.getArgs()).isEqualTo(ConfigCheck.arguments("/etc/time/node.yaml"));
        assertThat(check.getEnv()).extracting(EnvVar::getName).contains("TIME_LOG_LEVEL");
        assertThat(gold.getVolumes()).extracting(Volume::getName).containsOnly("settings", "tmp");
        assertThat(check.getVolumeMounts()).extracting(VolumeMount::getName).containsOnly("settings", "tmp");
        assertThat(gold.getInitContainers()).isEmpty();
        assertThat(gold.getAutomountServiceAccountToken()).isFalse();
    }

    @Test
    void noServiceOrBudgetSelectsItsPod() {
        assertThat(job("gold", "first").getSpec().getTemplate().getMetadata().getLabels())
                .isEqualTo(Map.of("team", "pay", Labels.MASTERNODE, "preflight"));
    }

    @Test
    void itFitsBesideAMasternodeAndPreemptsNone() {
        assertThat(check.getResources().getRequests())
                .isEqualTo(Map.of("cpu", new Quantity("50m"), "memory", new Quantity("192Mi")));
        assertThat(gold.getAffinity().getNodeAffinity()).isNotNull();
        assertThat(gold.getAffinity().getPodAntiAffinity()).isNull();
        assertThat(gold.getPriorityClassName()).isNull();
    }

    @Test
    void poolsWithIdenticalChecksShareAJobWithinOneAttempt() {
        Job free = job("free", "first");

        assertThat(job("silver", "first")).isEqualTo(free);
        assertThat(free.getMetadata().getName())
                .isNotEqualTo(job("gold", "first").getMetadata().getName())
                .isNotEqualTo(job("free", "second").getMetadata().getName());
    }

    @Test
    void itOutlastsAPullThatTakesTheWholeDeadline() {
        assertThat(job("gold", "first").getSpec().getActiveDeadlineSeconds())
                .isGreaterThan(network.getSpec().rollout().progressDeadline().duration().toSeconds());
    }

    @Test
    void theLongestNetworkNameStillGivesAValidJobName() {
        assertThat(new Names("n".repeat(48)).preflightJob("f".repeat(64))).hasSize(63);
    }

    private Job job(String pool, String attempt) {
        return PreflightJob.of(network, requireNonNull(RevisionContent.of(network).pools().get(pool)), attempt);
    }
}
