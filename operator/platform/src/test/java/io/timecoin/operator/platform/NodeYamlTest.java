package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.settings.Setting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeYamlTest {
    @Test
    void settingsOfAJoinedChainAreRenderedAsReleased() throws Exception {
        TimeNetworkSpec spec =
                new YAMLMapper()
                        .readValue(
                                """
                                image: time-node:1.0.0
                                masternodes: []
                                chain:
                                  network: Mainnet
                                  join: {genesisHash: "%1$s", trusted: {height: 700, hash: "%1$s"}}
                                """
                                        .formatted("0a".repeat(32)),
                                TimeNetworkSpec.class);

        List<Map.Entry<Setting, String>> platform =
                List.of(
                        Map.entry(Setting.DATA_DIR, "/data"),
                        Map.entry(Setting.GENESIS_FILE, "/genesis.json"),
                        Map.entry(Setting.KEY_FILE, "/key.pem"),
                        Map.entry(Setting.RPC_LISTEN, "0.0.0.0:1"),
                        Map.entry(Setting.RPC_TOKEN_FILE, "/token"));

        String text = new SpecSettings(spec).writeTo(NodeYaml.empty(), platform).render();

        assertThat(text)
                .isEqualTo(
                        """
                        network: "Mainnet"
                        dataDir: "/data"
                        genesisFile: "/genesis.json"
                        keyFile: "/key.pem"
                        rpc:
                          listen: "0.0.0.0:1"
                          tokenFile: "/token"
                        genesisHash: "%1$s"
                        sync:
                          trustedHeight: 700
                          trustedHash: "%1$s"
                        """
                                .formatted("0a".repeat(32)));
    }

    @Test
    void whatAPersonHasSetIsKept() {
        NodeYaml file =
                NodeYaml.parse("{rpc: {listen: a, callsPerSecond: 5}, dialBackoffMax: 9s}")
                        .set(Setting.RPC_LISTEN, "a");

        assertThat(file.isChanged()).isFalse();
        assertThat(file.set(Setting.RPC_LISTEN, "b").isChanged()).isTrue();
        assertThat(file.render()).contains("listen: \"b\"", "callsPerSecond: 5", "dialBackoffMax: \"9s\"");
    }
}
