package io.timecoin.operator.controller.resources;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;

/** Builds networks with custom settings for the pool gold. */
final class GoldPool {
    private GoldPool() {}

    /**
     * @param settings the pool's fields, as single-line YAML
     */
    static TimeNetwork network(String settings) {
        return TimeNetworkCodec.parse(
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet, namespace: chain, uid: 1f1e}
                spec:
                  image: time-node:1.0.0
                  chain: {network: Testnet, blockInterval: 2s}
                  masternodes: [{name: gold, tier: Gold, %s}, {name: free, tier: Free, replicas: 3}]
                """
                        .formatted(settings));
    }
}
