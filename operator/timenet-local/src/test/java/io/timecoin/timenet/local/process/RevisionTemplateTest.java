package io.timecoin.timenet.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RevisionTemplateTest {
    @Test
    void aValueThatIsInAClusterIsNoneHere() {
        RevisionTemplate template =
                RevisionTemplate.of(
                        TimeNetworkCodec.parse(
                                        """
                                        apiVersion: time-coin.io/v1alpha1
                                        kind: TimeNetwork
                                        metadata: {name: testnet}
                                        spec:
                                          image: time-node:1.0.0
                                          chain: {network: Testnet}
                                          masternodes:
                                          - name: free
                                            tier: Free
                                            replicas: 3
                                            env:
                                            - {name: TIME_LOG_FORMAT, value: json}
                                            - {name: TIME_LOG_LEVEL, valueFrom: {secretKeyRef: {name: mine, key: level}}}
                                        """)
                                .getSpec());

        assertThat(template.environmentOf("free")).isEqualTo(Map.of("TIME_LOG_FORMAT", "json"));
    }
}
