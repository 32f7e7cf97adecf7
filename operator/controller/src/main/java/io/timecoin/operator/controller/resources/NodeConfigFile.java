package io.timecoin.operator.controller.resources;

import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.platform.NodeYaml;
import io.timecoin.operator.platform.kubernetes.Names;

/** Holds the {@code node.yaml} that all nodes of a network share. A node's name comes from its Pod. */
public record NodeConfigFile(String yaml) {
    private static final int HASH_DIGITS = 10;

    /** The settings of the nodes of a chain. */
    public static NodeConfigFile of(ChainSpec chain) {
        Ports ports = Ports.of(chain.network());
        return new NodeConfigFile(
                NodeYaml.empty()
                        .node(
                                chain,
                                PodTemplate.DATA_DIRECTORY,
                                PodTemplate.GENESIS_DIRECTORY + "/" + ConfigMaps.GENESIS_FILE,
                                PodTemplate.KEY_DIRECTORY + "/" + Names.KEY_ENTRY)
                        .set(Setting.P2P_LISTEN, "0.0.0.0:" + ports.p2p())
                        .set(Setting.RPC_LISTEN, "0.0.0.0:" + ports.rpc())
                        .set(
                                Setting.RPC_TOKEN_FILE,
                                PodTemplate.KEY_DIRECTORY + "/" + Names.RPC_TOKEN_ENTRY)
                        .set(
                                Setting.PEERS_FILE,
                                PodTemplate.PEERS_DIRECTORY + "/" + ConfigMaps.PEERS_FILE)
                        .set(Setting.LOG_FORMAT, "json")
                        .join(chain)
                        .render());
    }

    /** Returns a short hash of the text. */
    public String hash() {
        return Sha256.hash(Bytes.utf8(yaml)).toHex().substring(0, HASH_DIGITS);
    }
}
