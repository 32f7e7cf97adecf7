package io.timecoin.timenet.local.state;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.JoinSpec;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.platform.ChainSettings;
import io.timecoin.timenet.state.NetworkFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Stores the genesis of a joined chain for the whole network, once any node has fetched it from its peers. */
public final class JoinedGenesis {
    /** The file in a node's data directory with the genesis that it fetched. */
    private static final String GENESIS_FILE = "genesis.json";

    private JoinedGenesis() {}

    /** Stores the genesis once a node has it; does nothing if it is already stored. */
    public static void persist(NetworkFolder network, JoinSpec join) {
        if (Files.exists(network.genesis())) {
            return;
        }
        network.nodes().stream()
                .flatMap(node -> read(node.data().resolve(GENESIS_FILE)).stream())
                .filter(genesis -> genesis.hash().toHex().equals(join.genesisHash()))
                .findFirst()
                .ifPresent(genesis -> StateFiles.writeText(network.genesis(), genesis.toJson()));
    }

    /** The network with the block interval and admission of its genesis, if it has one yet. */
    public static TimeNetwork resolve(NetworkFolder network, TimeNetwork desired) {
        return ChainSettings.resolve(desired, read(network.genesis()));
    }

    private static Optional<Genesis> read(Path file) {
        return StateFiles.readText(file).map(Genesis::parse);
    }
}
