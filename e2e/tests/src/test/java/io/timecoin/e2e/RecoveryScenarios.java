package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.JoinLine;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import org.junit.jupiter.api.Test;

/** The runbook for a lost quorum, with two of four masternodes destroyed. */
abstract class RecoveryScenarios {
    private static final String LOST = "bronze-0,free-0";

    private final Timenet timenet;

    RecoveryScenarios(Timenet timenet) {
        this.timenet = timenet;
    }

    @Test
    void theSurvivorsContinueTheChainWithEveryBlock() {
        destroy("bronze-0");
        destroy("free-0");
        Node gold = new Node(timenet.rpc(0));
        JsonNode head = gold.get("/status").orElseThrow().path("chain");

        assertThat(timenet.run("recover", "--dry-run").succeeded().output())
                .contains("every block up to height", "rival recovery", "no way back", "Nothing was changed");
        assertThat(timenet.run("recover", "--lost", LOST).output()).contains("add --yes");

        // Each survivor is treated as the only node of its owner; the network's owner holds both in
        // the end.
        assertThat(byHand("gold-0", 0).output()).contains("lacks the statements of silver-0");
        assertThat(byHand("silver-0", 1).output()).contains("lacks the signatures of gold-0");
        String recovered = timenet.run("recover", "--lost", LOST, "--yes").succeeded().output();

        TimeNetworkSpec spec = timenet.status().getSpec();
        String id = spec.acceptedRecoveries().getFirst();
        assertThat(recovered).contains("produces blocks", id);
        assertThat(requireNonNull(spec.recovery()).lost()).containsExactly("bronze-0", "free-0");
        assertThat(timenet.cli("get-block-hash", head.path("height").asText()))
                .contains(head.path("headHash").asText());
        assertThat(JoinLine.parse(gold.get("/status").orElseThrow().path("join").asText()).recoveries())
                .containsExactly(id);
        assertThat(byHand("silver-0", 1).output()).as("repeated").contains(id);
        Eventually.await(
                "a healthy network of two",
                () -> requireNonNull(timenet.status().getStatus()).phase() == Phase.RUNNING);
    }

    private void destroy(String masternode) {
        timenet.run("stop", masternode).succeeded();
        StateFiles.deleteTree(node(masternode).identity());
        StateFiles.deleteTree(node(masternode).data());
    }

    private CommandResult byHand(String masternode, int slot) {
        return timenet.run(
                        "recover",
                        "--lost=" + LOST,
                        "--yes",
                        "--file=" + timenet.file("recovery.json"),
                        "--rpc-url=" + timenet.rpc(slot),
                        "--rpc-cookie=" + node(masternode).cookie())
                .succeeded();
    }

    private NodeFolder node(String masternode) {
        return new NetworkFolder(timenet.stateFolder()).node(masternode);
    }
}
