package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.api.RecoveryCalls;
import io.timecoin.api.RpcClient;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.SignedStatement;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.settings.RecoveryList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node learns which recoveries its owner accepts. */
class AcceptedRecoveriesTest {

    private static final RecoveryId FIRST = RecoveryId.parse("7-" + "ab".repeat(32));
    private static final RecoveryId SECOND = RecoveryId.parse("90-" + "cd".repeat(32));

    private final TestNode node;
    private final Path list;

    AcceptedRecoveriesTest(@TempDir Path folder) throws Exception {
        node = TestNode.network(folder, 1).getFirst();
        NodeConfig.Peers.InFile peers = (NodeConfig.Peers.InFile) node.setup(Map.of()).config().peers();
        list = peers.file().resolveSibling(RecoveryList.FILE);
    }

    @Test
    void theListAddsToTheSettingAndABadOneChangesNothing() throws Exception {
        AcceptedRecoveries accepted = node.setup(Map.of("sync.recoveries", FIRST.toString())).recoveries();
        assertThat(accepted.reload()).isEmpty();

        Files.writeString(list, FIRST + "\n\n" + SECOND + "\n");
        assertThat(accepted.reload()).contains(List.of(FIRST, SECOND));

        Files.writeString(list, "90-cd");
        assertThatThrownBy(accepted::reload).hasMessageContainingAll(list.toString(), "not a recovery ID");
        assertThat(accepted.current()).containsExactly(FIRST, SECOND);
    }

    @Test
    void aBadSettingIsRefusedByName() {
        assertThatThrownBy(() -> node.setup(Map.of("sync.recoveries", "7")))
                .hasMessageContainingAll("sync.recoveries", "not a recovery ID");
    }

    @Test
    void aRecordOfSeveralMegabytesReachesTheNodeInParts() throws Exception {
        node.start();
        try (RpcClient client = new RpcClient(node.access())) {
            SignedStatement statement =
                    RecoveryCalls.declare(client, List.of(NodeId.of(node.signer().publicKey())), false);
            int copies = (3 << 20) / statement.toBytes().length();
            RecoveryCalls.stage(client, new RecoveryRecord(Collections.nCopies(copies, statement)));

            assertThat(client.call(RecoveryCalls.state()).declared()).isTrue();
            assertThatThrownBy(() -> client.call(RecoveryCalls.sign(false)))
                    .hasMessageContaining("exactly one statement from each survivor");
            client.call(RecoveryCalls.withdraw());
            assertThat(client.call(RecoveryCalls.state()).declared()).isFalse();
        } finally {
            node.stop();
        }
    }
}
