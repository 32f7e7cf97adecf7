package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedChainTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    only its own voters       | false | members: 1, masternodes: [{nodeId: a, here: true}]
                    a voter of another owner  | true  | members: 1, masternodes: [{nodeId: a}]
                    a status of release 1.0.0 | false | members: 4
                    too many voters to list   | false | members: 70, registered: 70
                    one of them is foreign    | true  | members: 70, registered: 70, seats: {held: 69}
                    a running standby         | true  | seats: {waiting: [{nodeId: b, live: true}]}
                    a standby that never ran  | false | seats: {waiting: [{nodeId: b}]}
                    its own standby           | false | seats: {waiting: [{nodeId: b, live: true, here: true}]}
                    """)
    void aFoundedChainIsSharedOnceOthersDependOnIt(String what, boolean isShared, String chain) {
        assertThat(isShared(", admission: Collateral", chain)).as(what).isEqualTo(isShared);
    }

    @Test
    void byDefaultAStandbyIsAnotherOwnerOnlyOnceItIsEndorsed() {
        assertThat(isShared("", "seats: {waiting: [{nodeId: b, live: true}]}")).isFalse();
        assertThat(isShared("", "seats: {waiting: [{nodeId: b, live: true, endorsed: true}]}")).isTrue();
    }

    private static boolean isShared(String admission, String chain) {
        String network =
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                spec:
                  image: time-node:1
                  chain: {network: Testnet%s}
                  masternodes: [{name: gold, tier: Gold, replicas: 4}]
                status: {chain: {%s}}
                """
                        .formatted(admission, chain);
        return SharedChain.of(TimeNetworkCodec.parse(network)).isShared();
    }
}
