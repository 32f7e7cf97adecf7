package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.runtime.Node;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.db.DamagedStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose UTXO set differs from the certified one repairs itself (consensus.md, Faults). */
@Tag("slow")
class WrongOutputsTest {
    @TempDir private Path directory;

    private List<TestNode> nodes = List.of();

    @AfterEach
    void stopAll() throws InterruptedException {
        for (TestNode node : nodes) {
            node.stop();
        }
    }

    @Test
    void aNodeWithAFlippedOutputMakesAllAnewFromItsBlocksAndFollowsAgain() throws Exception {
        nodes = TestNode.network(directory, 4);
        for (TestNode node : nodes) {
            node.start();
        }
        TestNode.connect(nodes);
        TestNode owner = nodes.getFirst();
        TestNode damaged = nodes.getLast();
        damaged.awaitHeight(2);
        damaged.stop();
        NodeSetup setup = damaged.setup(Map.of());
        Utxo coin = coinOf(owner, setup);
        DamagedStore.enrich(setup.config().dataDir(), coin);
        damaged.start();
        TestNode.connect(nodes);
        damaged.awaitPeers(3);
        Node first = damaged.node();

        String payment = Bincode.encode(spend(coin, owner, setup.genesis())).toHex();
        owner.call("sendrawtransaction", payment);

        damaged.awaitSuccessorOf(first);
        TestNode.connect(nodes);
        long next = owner.height() + 2;
        damaged.awaitHeight(next);
        owner.awaitHeight(next);
        assertThat(damaged.hash(next)).isPresent().isEqualTo(owner.hash(next));
        assertThat(damaged.get("/metrics")).containsPattern("time_node_outputs_rebuilt_height [1-9]");
        damaged.stop();
        try (ChainStore store = ChainStore.open(setup.config().dataDir(), setup.identity())) {
            assertThat(store.verify()).isGreaterThan(next);
        }
    }

    private static Utxo coinOf(TestNode owner, NodeSetup setup) {
        try (ChainStore store = ChainStore.open(setup.config().dataDir(), setup.identity())) {
            return store.ledger().outputsOf(script(owner), Optional.empty(), 1).getFirst();
        }
    }

    private static Transaction spend(Utxo coin, TestNode owner, Genesis genesis) {
        long fee = coin.value() / 100;
        Transaction bare =
                new Transaction(
                        1,
                        List.of(new TxInput(coin.outpoint(), Bytes.EMPTY, 0)),
                        List.of(new TxOutput(coin.value() - fee, script(owner))),
                        0,
                        0);
        return SpendProof.sign(genesis.hash(), bare, owner.signer());
    }

    private static Bytes script(TestNode owner) {
        return Bytes.utf8(Address.of(owner.signer().publicKey(), NetworkType.TESTNET).toString());
    }
}
