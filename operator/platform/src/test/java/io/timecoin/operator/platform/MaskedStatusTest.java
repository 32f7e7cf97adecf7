package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import org.junit.jupiter.api.Test;

class MaskedStatusTest {
    private static final String TOKEN = "7a".repeat(32);
    private static final String NODE_ID = "8b".repeat(32);

    @Test
    void aStatusNamesNodeIdsButNeitherTokensNorPasswordsOfItsSpec() {
        TimeNetwork network =
                TimeNetworkCodec.parse(
                        """
                        spec:
                          image: time-node:1
                          chain: {network: Testnet}
                          endorse: [%2$s]
                          masternodes: [{name: gold, tier: Gold, replicas: 1, keySecretRef: {name: %1$s}, env: [{name: DB_PASSWORD, value: correct horse}]}]
                        status:
                          conditions: [{type: Degraded, message: 'the Secret %1$s is missing; correct horse; %2$s is absent'}]
                        """
                                .formatted(TOKEN, NODE_ID));

        TimeNetworkStatus masked = MaskedStatus.of(network.getStatus(), SpecSecrets.of(network));

        assertThat(masked.conditions().getFirst().getMessage())
                .isEqualTo("the Secret *** is missing; ***; " + NODE_ID + " is absent");
        assertThat(MaskedStatus.of(masked, SpecSecrets.of(network))).isSameAs(masked);
    }
}
