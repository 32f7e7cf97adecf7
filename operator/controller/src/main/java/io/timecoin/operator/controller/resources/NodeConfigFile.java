package io.timecoin.operator.controller.resources;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.platform.NodeYaml;
import io.timecoin.operator.platform.SpecSettings;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Map;

/** Holds the {@code node.yaml} that all nodes of a network share. A node's name comes from its Pod. */
public record NodeConfigFile(String yaml) {
    private static final int HASH_DIGITS = 10;

    private static final String GENESIS = PodTemplate.GENESIS_DIRECTORY + "/" + ConfigMaps.GENESIS_FILE;
    private static final String KEY = PodTemplate.KEY_DIRECTORY + "/" + Names.KEY_ENTRY;
    private static final String TOKEN = PodTemplate.KEY_DIRECTORY + "/" + Names.RPC_TOKEN_ENTRY;
    private static final String PEERS = PodTemplate.PEERS_DIRECTORY + "/" + ConfigMaps.PEERS_FILE;

    public static NodeConfigFile of(TimeNetworkSpec spec) {
        Ports ports = Ports.of(spec.chain().network());
        List<Map.Entry<Setting, String>> inPod =
                List.of(
                        Map.entry(Setting.DATA_DIR, PodTemplate.DATA_DIRECTORY),
                        Map.entry(Setting.GENESIS_FILE, GENESIS),
                        Map.entry(Setting.KEY_FILE, KEY),
                        Map.entry(Setting.P2P_LISTEN, "0.0.0.0:" + ports.p2p()),
                        Map.entry(Setting.RPC_LISTEN, "0.0.0.0:" + ports.rpc()),
                        Map.entry(Setting.RPC_TOKEN_FILE, TOKEN),
                        Map.entry(Setting.PEERS_FILE, PEERS),
                        Map.entry(Setting.LOG_FORMAT, "json"));
        return new NodeConfigFile(new SpecSettings(spec).writeTo(NodeYaml.empty(), inPod).render());
    }

    /** Returns a short hash of the text. */
    public String hash() {
        return Sha256.hash(Bytes.utf8(yaml)).toHex().substring(0, HASH_DIGITS);
    }
}
