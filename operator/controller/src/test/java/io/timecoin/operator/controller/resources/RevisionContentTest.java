package io.timecoin.operator.controller.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RevisionContentTest {
    private static final String NETWORK =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet, namespace: chain, uid: 1f1e, generation: 3}
            spec:
              image: time-node:1.0.0
              chain: {network: Testnet}
              masternodes:
              - {name: gold, tier: Gold, replicas: 3}
              - {name: free, tier: Free}
            """;

    /** Earlier operators set a 60-second grace period. */
    @Test
    void differentGracePeriodRestartsNoPod() {
        RevisionContent earlier = withGrace(revision(NETWORK), 60);
        RevisionContent next = revision(NETWORK.replace("tier: Free", "tier: Free, labels: {team: chain}"));

        assertThat(revision(NETWORK).id()).isEqualTo(earlier.id());
        assertThat(next.isEquivalent(earlier, "gold", TimeNetworkCodec.parse(NETWORK))).isTrue();
        assertThat(next.isEquivalent(earlier, "free", TimeNetworkCodec.parse(NETWORK))).isFalse();
        assertThat(next.isEquivalent(earlier, "silver", TimeNetworkCodec.parse(NETWORK))).isFalse();
    }

    @Test
    void aRestartAtRestartsPodsOnlyWhileTheSpecHasIt() {
        String first = NETWORK + "  rollout: {restartAt: monday}\n";
        String second = first.replace("monday", "friday");
        RevisionContent restarted = revision(first);

        assertThat(revision(NETWORK).isEquivalent(restarted, "gold", TimeNetworkCodec.parse(first))).isFalse();
        assertThat(restarted.isEquivalent(revision(second), "gold", TimeNetworkCodec.parse(second))).isFalse();
        assertThat(restarted.isEquivalent(revision(NETWORK), "gold", TimeNetworkCodec.parse(NETWORK))).isTrue();
        assertThat(restarted.isEquivalent(revision(NETWORK), "gold", TimeNetworkCodec.parse(second))).isTrue();
    }

    @Test
    void olderRevisionWithoutClientTokensRestartsNoPod() {
        RevisionContent current = revision(NETWORK);
        SortedMap<String, PodTemplateSpec> pools = new TreeMap<>(current.pools());
        pools.replaceAll((_, template) -> EarlierTemplates.withoutClientTokens(template));
        RevisionContent earlier = new RevisionContent(current.id(), current.image(), pools);

        assertThat(earlier).isNotEqualTo(current);
        assertThat(current.isEquivalent(earlier, "gold", TimeNetworkCodec.parse(NETWORK))).isTrue();
    }

    @Test
    void olderRevisionWithoutHostSpreadRestartsNoPod() {
        RevisionContent earlier = revision(NETWORK);
        earlier.pools().values().forEach(template -> template.getSpec().setAffinity(null));

        assertThat(revision(NETWORK)).isNotEqualTo(earlier);
        assertThat(revision(NETWORK).isEquivalent(earlier, "gold", TimeNetworkCodec.parse(NETWORK))).isTrue();
    }

    @Test
    void olderRevisionWithoutTerminationMessagePolicyRestartsNoPod() {
        RevisionContent earlier = revision(NETWORK);
        earlier.pools()
                .values()
                .forEach(pod -> pod.getSpec().getContainers().getFirst().setTerminationMessagePolicy(null));

        assertThat(revision(NETWORK)).isNotEqualTo(earlier);
        assertThat(revision(NETWORK).isEquivalent(earlier, "gold", TimeNetworkCodec.parse(NETWORK))).isTrue();
    }

    @Test
    void tlsRollsOutWithoutSettingsThatOlderImagesReject() {
        RevisionContent plain = revision(NETWORK);
        RevisionContent secured = revision(NETWORK + "  rpc: {tls: {secretName: rpc-cert}}\n");

        assertThat(secured.id()).isNotEqualTo(plain.id());
        assertThat(secured.isEquivalent(plain, "gold", TimeNetworkCodec.parse(NETWORK))).isFalse();
        assertThat(secured.configMaps()).isEqualTo(plain.configMaps());
        assertThat(secured.pools().values())
                .allSatisfy(pod -> {
                    assertThat(pod.getSpec().getVolumes())
                            .filteredOn(volume -> volume.getName().equals(RpcVolumes.TLS))
                            .extracting(volume -> volume.getSecret().getSecretName())
                            .containsExactly("rpc-cert");
                    assertThat(pod.getSpec().getContainers().getFirst().getVolumeMounts())
                            .extracting(VolumeMount::getMountPath)
                            .contains("/etc/time/rpc-tls", "/etc/time/rpc-clients");
                });
    }

    private static RevisionContent revision(String yaml) {
        TimeNetwork network = TimeNetworkCodec.parse(yaml);
        return RevisionContent.of(network);
    }

    private static RevisionContent withGrace(RevisionContent revision, long seconds) {
        SortedMap<String, PodTemplateSpec> pools = new TreeMap<>(revision.pools());
        pools.values().forEach(template -> template.getSpec().setTerminationGracePeriodSeconds(seconds));
        return new RevisionContent(revision.id(), revision.image(), pools);
    }
}
