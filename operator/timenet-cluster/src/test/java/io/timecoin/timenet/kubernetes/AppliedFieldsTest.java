package io.timecoin.timenet.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.platform.TestNetworks;
import org.junit.jupiter.api.Test;

/** {@code timenet up} also works on a cluster whose operator is the previous release. */
class AppliedFieldsTest {
    @Test
    void aNetworkWithoutAHoldNamesNeitherOfItsFields() {
        TimeNetwork network = TimeNetworkCodec.parse(TestNetworks.YAML);

        JsonNode applied = KubernetesPlatform.toApply(network);

        assertThat(applied.at("/spec/rollout").fieldNames())
                .toIterable()
                .contains("canary")
                .doesNotContain("soak", "promotion");
        assertThat(TimeNetworkCodec.fromTree(applied)).isEqualTo(network);
    }

    @Test
    void aHoldIsApplied() {
        TimeNetwork network =
                TimeNetworkCodec.parse(TestNetworks.YAML + "  rollout: {canary: 1, soak: 30m, promotion: Manual}\n");

        assertThat(TimeNetworkCodec.fromTree(KubernetesPlatform.toApply(network))).isEqualTo(network);
    }
}
