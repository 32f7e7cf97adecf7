package io.timecoin.bench.age;

import io.timecoin.api.NodeAccess;
import io.timecoin.console.network.ChangeRequest;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.WatchedNetwork;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows the console one node that no operator manages, which is all that its explorer needs. */
record ExploredNode(String name, NodeAccess access) implements WatchedNetwork {
    @Override
    public TimeNetwork resource() {
        return TimeNetworkCodec.parse(
                """
                metadata: {name: bench}
                spec:
                  image: time-node:bench
                  chain: {network: Testnet, blockInterval: 2s}
                  masternodes: [{name: voter, tier: Free, replicas: 4}]
                """);
    }

    @Override
    public List<String> events() {
        return List.of();
    }

    @Override
    public SortedMap<String, NodeAccess> nodes() {
        return new TreeMap<>(Map.of(name, access));
    }

    @Override
    public List<String> stopped() {
        return List.of();
    }

    @Override
    public String commandOptions() {
        return "";
    }

    @Override
    public void change(ChangeRequest request) throws RefusedException {
        throw new RefusedException("the network of a benchmark has no rollouts");
    }
}
