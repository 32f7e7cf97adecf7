package io.timecoin.operator.platform;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.masternode.AdmissionRule;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies the genesis of a joined chain to the spec of the network that joins it. */
public final class JoinedChain {
    private JoinedChain() {}

    /**
     * Returns the network with the block interval and admission rule of the genesis. Use the result only for decisions:
     * validation would reject it if it were stored.
     *
     * @param genesis called only if the network joins a chain; empty until a node has fetched the genesis
     */
    public static TimeNetwork resolve(TimeNetwork network, Supplier<Optional<Genesis>> genesis) {
        return network.getSpec().chain().join() == null
                ? network
                : genesis.get().map(known -> withGenesisSettings(known, network)).orElse(network);
    }

    private static TimeNetwork withGenesisSettings(Genesis genesis, TimeNetwork network) {
        ObjectNode tree = (ObjectNode) TimeNetworkCodec.toTree(network);
        tree.withObject("/spec/chain")
                .put("blockInterval", TimeSpan.ofSeconds(genesis.blockIntervalSeconds()).toString())
                .put("admission", admission(genesis.admission()));
        return TimeNetworkCodec.fromTree(tree);
    }

    private static String admission(AdmissionRule rule) {
        return switch (rule) {
            case CLOSED -> "Closed";
            case COLLATERAL -> "Collateral";
            case FREE -> "Free";
        };
    }
}
