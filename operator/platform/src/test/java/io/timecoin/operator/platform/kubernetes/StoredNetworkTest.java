package io.timecoin.operator.platform.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every TimeNetwork that an API server can store can also be listed, watched and read. */
class StoredNetworkTest {
    private static final KubernetesSerialization JSON = TolerantJson.serialization();
    private static final String YAML =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet}
              backup: {schedule: '@hourly', claimName: backups, keep: 7}
              masternodes:
              - {name: free, tier: Free}
              - {name: gold, tier: Gold, replicas: 3, storage: {reclaim: Retain}, labels: {}}
            status: {observedGeneration: 4, phase: Running}
            """;

    private static StoredNetwork stored(String yaml) {
        return JSON.unmarshal(yaml, StoredNetwork.class);
    }

    @Test
    void itIsTheSameResourceAsTimeNetwork() {
        assertThat(HasMetadata.getFullResourceName(StoredNetwork.class))
                .isEqualTo(HasMetadata.getFullResourceName(TimeNetwork.class));
        assertThat(new StoredNetwork().getApiVersion()).isEqualTo(new TimeNetwork().getApiVersion());
        assertThat(new StoredNetwork().getKind()).isEqualTo(new TimeNetwork().getKind());
    }

    @Test
    void aValidNetworkIsReadAsTheClientReadsIt() {
        NetworkReading reading = stored(YAML).read();

        assertThat(reading.problem()).isEmpty();
        assertThat(reading.network()).isEqualTo(JSON.unmarshal(YAML, TimeNetwork.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    initContainers: [{name: x, command: sleep 1}] | initContainers[0].command | must be a list
                    initContainers: [{name: x, env: {A: b}}] | initContainers[0].env | must be a list
                    initContainers: [{name: x, args: [a, {b: c}]}] | initContainers[0].args[1] | must be a string
                    initContainers: [{name: x, tty: perhaps}] | initContainers[0].tty | must be true or false
                    resources: {limits: {memory: 1GB}} | resources.limits.memory | must be a quantity such as 1Gi, 1G or 500m, not '1GB'
                    initContainers: [{name: x, resources: {requests: {cpu: half}}}] | initContainers[0].resources.requests.cpu | must be a quantity such as 1Gi, 1G or 500m, not 'half'
                    volumes: [{name: x, emptyDir: {sizeLimit: 1K}}] | volumes[0].emptyDir.sizeLimit | must be a quantity such as 1Gi, 1G or 500m, not '1K'
                    volumes: [{name: x, emptyDir: true}] | volumes[0].emptyDir | must be an object
                    topologySpreadConstraints: [{maxSkew: 3000000000}] | topologySpreadConstraints[0].maxSkew | must be an integer up to 2147483647
                    volumes: [{name: x, secret: [a]}], initContainers: [{name: x, args: a}] | volumes[0].secret | must be an object
                    """)
    void anUnreadableFieldOfAPoolIsNamedAndTheRestIsRead(String field, String path, String message) {
        StoredNetwork stored = stored(YAML.replace("labels: {}", field));
        JsonNode before = stored.getSpec().deepCopy();

        NetworkReading reading = stored.read();

        assertThat(reading.problem().orElseThrow())
                .startsWith(
                        "spec.masternodes[1].%s of TimeNetwork testnet cannot be read: %s;".formatted(path, message));
        assertThat(reading.network()).isEqualTo(stored(YAML).read().network());
        MasternodePool gold = reading.network().getSpec().masternodes().getLast();
        assertThat(gold.storage().reclaim()).isEqualTo(ReclaimPolicy.RETAIN);
        assertThat(stored.getSpec()).isEqualTo(before);
    }

    @Test
    void anIntegerThatOverflowsIsNamed() {
        NetworkReading reading = stored(YAML.replace("keep: 7", "keep: 3000000000")).read();

        assertThat(reading.problem().orElseThrow()).contains("spec.backup.keep", "must be an integer up to 2147483647");
        assertThat(reading.hasSpec()).isTrue();
    }

    /** Otherwise a revision would get another ID. */
    @ParameterizedTest
    @ValueSource(strings = {"1Gi", "1.5G", "512000k", "536870912", "'5e8'", "'+1Gi'", "'.5Gi'", "0.5"})
    void everySpellingOfAQuantityIsReadAsTheClientReadsIt(String quantity) {
        String yaml = YAML.replace("labels: {}", "resources: {limits: {memory: %s}}".formatted(quantity));

        NetworkReading reading = stored(yaml).read();

        assertThat(reading.problem()).isEmpty();
        assertThat(Revision.of(reading.network().getSpec()))
                .isEqualTo(Revision.of(JSON.unmarshal(yaml, TimeNetwork.class).getSpec()));
    }

    /** This can happen after a later release's CRD was installed. */
    @Test
    void withoutARequiredFieldOnlyMetadataAndStatusAreLeft() {
        NetworkReading reading = stored(YAML.replace("tier: Gold", "tier: Platinum")).read();

        assertThat(reading.hasSpec()).isFalse();
        assertThat(reading.problem().orElseThrow()).startsWith("spec.masternodes[1].tier of");
        assertThat(reading.network().getStatus().observedGeneration()).isEqualTo(4);
    }

    @Test
    void anUnreadableStatusFieldCountsAsAbsent() {
        NetworkReading reading = stored(YAML.replace("Running", "Soaking")).read();

        assertThat(reading.problem()).isEmpty();
        assertThat(reading.network().getStatus()).isEqualTo(TimeNetworkStatus.builder().observedGeneration(4L).build());
    }

    @Test
    void aWatchEventBeyondJacksonsLimitsIsRead() {
        String field = "\"%s\":%s%s".formatted("a".repeat(60_000), "[".repeat(9_000), "]".repeat(9_000));
        String object =
                JSON.asJson(stored(YAML.replace("labels: {}", "volumes: [{name: x, open: 0}]")))
                        .replace("\"open\":0", field);

        WatchEvent event = JSON.unmarshal("{\"type\":\"ADDED\",\"object\":" + object + "}", WatchEvent.class);
        StoredNetwork stored = JSON.convertValue(event.getObject(), StoredNetwork.class);

        assertThat(JSON.clone(stored).read().network().getStatus().observedGeneration()).isEqualTo(4);
    }
}
