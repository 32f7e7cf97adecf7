package io.timecoin.operator.controller.jobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.BackupSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.resources.RevisionContent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SealedKeysTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    network: Mainnet                          | tier: Gold                          | true
                    network: Testnet                          | tier: Gold                          | false
                    network: Mainnet                          | tier: Gold, keySecretRef: {name: a} | false
                    network: Mainnet, JOIN                    | tier: None                          | false
                    network: Mainnet, JOIN                    | tier: Gold, keySecretRef: {name: a} | true
                    network: Mainnet, JOIN, fundingSecret: b  | tier: Gold, keySecretRef: {name: a} | false
                    """)
    void onlyAMainnetWhoseKeysWouldBeGeneratedNeedsARecipient(String chain, String pool, boolean isRefused) {
        String join = "join: {genesisHash: %1$s, trusted: {height: 3, hash: %1$s}}".formatted("ab".repeat(32));
        TimeNetworkSpec spec = network(chain.replace("JOIN", join), pool).getSpec();

        Throwable refusal = catchThrowable(() -> SealedKeys.requireRecipient(spec));

        assertThat(refusal instanceof IncidentException).isEqualTo(isRefused);
    }

    @Test
    void theKeysAreAddedAfterTheBackupAndBeforeItsUpload() {
        TimeNetwork network = network("network: Mainnet", "tier: Gold");
        BackupSpec backup = requireNonNull(network.getSpec().backup());
        PodTemplateSpec pool = RevisionContent.of(network).pools().sequencedValues().getFirst();

        CronJob backups =
                new BackupJobs(network, backup)
                        .toStore(pool, requireNonNull(backup.objectStore()), "operator:1", false, Optional.of("00ff"));

        PodSpec pod = backups.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
        List<Container> steps = Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()).toList();
        assertThat(steps)
                .map(step -> step.getArgs().getFirst())
                .containsExactly("archive", "add-keys", "upload-backup");
        assertThat(steps).map(Container::getName).doesNotHaveDuplicates();
        assertThat(steps.get(1).getEnv()).as("the credentials of the store").isEmpty();
        assertThat(pod.getVolumes()).allSatisfy(volume -> assertThat(volume.getSecret()).isNull());
    }

    private static TimeNetwork network(String chain, String pool) {
        return TimeNetworkCodec.parse(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet, namespace: chain, uid: 1f1e2d3c}
                spec:
                  image: time-node:1.0.0
                  chain: {%s}
                  masternodes: [{name: gold, replicas: 4, %s}]
                  backup: {schedule: '@daily', claimName: backups, objectStore: {url: 's3://backups', credentialsSecret: s3}}
                """
                        .formatted(chain, pool));
    }
}
