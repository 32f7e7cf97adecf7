package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Amounts;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcSocket;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client's batches on a real node. */
class PaymentBatchTest {
    /** A full batch, which is more payments than a node keeps in flight. */
    private static final int PAYMENTS = 100;

    private final TestNode node;

    PaymentBatchTest(@TempDir Path folder) throws Exception {
        node = TestNode.network(folder, 1).getFirst();
        node.start();
        node.awaitHeight(3);
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.stop();
    }

    @Test
    void aBatchMaySpendWhatItsFirstPaymentMakesAndABadOneFailsAlone() throws Exception {
        JsonNode coin = node.call("listunspent", 1).path(0);
        OutPoint reward = new OutPoint(Hash.fromHex(coin.path("txid").asText()), coin.path("vout").asInt());
        long value = Amounts.units(coin.path("amount").decimalValue());
        long share = (value - Fees.least(value)) / (PAYMENTS - 2);
        Transaction split = pay(reward, share, PAYMENTS - 2);
        List<Transaction> payments = new ArrayList<>(List.of(split));
        for (int vout = 0; vout < split.outputs().size(); vout++) {
            payments.add(pay(new OutPoint(split.txid(), vout), share - Fees.least(share), 1));
        }
        int conflicting = 2;
        payments.add(conflicting, pay(new OutPoint(split.txid(), 0), share - 2 * Fees.least(share), 1));

        try (RpcSocket socket = RpcSocket.open(node.access(), _ -> {})) {
            List<CompletableFuture<Hash>> answers = socket.sendAll(payments.stream().map(Calls::send).toList());

            assertThatThrownBy(answers.get(conflicting)::join).hasMessageContaining("came first");
            for (int i = 0; i < PAYMENTS; i++) {
                if (i != conflicting) {
                    assertThat(answers.get(i).join()).isEqualTo(payments.get(i).txid());
                }
            }
        }
    }

    @Test
    void aBatchThatIsRefusedAsAWholeLeavesNoCallWaiting() throws Exception {
        try (RpcSocket socket = RpcSocket.open(node.access(), _ -> {})) {
            List<CompletableFuture<Long>> answers =
                    socket.sendAll(Collections.nCopies(PAYMENTS + 1, Calls.blockCount()));

            assertThatThrownBy(answers.getLast()::join).hasRootCauseMessage("a batch holds 1 to 100 calls, not 101");
        }
    }

    private Transaction pay(OutPoint input, long value, int outputs) throws Exception {
        Bytes own = Bytes.utf8(Address.of(node.signer().publicKey(), NetworkType.TESTNET).toString());
        Transaction unsigned =
                new Transaction(
                        1,
                        List.of(new TxInput(input, Bytes.EMPTY, 0)),
                        Collections.nCopies(outputs, new TxOutput(value, own)),
                        0,
                        1);
        return SpendProof.sign(Hash.fromHex(node.call("getblockhash", 0).asText()), unsigned, node.signer());
    }
}
