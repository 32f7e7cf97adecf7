package io.timecoin.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.RpcSocket;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest payment and the largest block of the protocol fit the default limits. */
class LargeTransfersTest extends ServedNode {
    private static final TxOutput OUTPUT = new TxOutput(1, Bytes.utf8("T".repeat(38)));
    private static final TxInput INPUT = new TxInput(new OutPoint(Hash.ZERO, 0), Bytes.of(new byte[96]), 0);
    private static final Transaction SMALL = new Transaction(1, List.of(INPUT), List.of(OUTPUT, OUTPUT), 0, 0);
    private static final int IN_A_FULL_BLOCK = BlockRules.MAX_BLOCK_BYTES / Bincode.encode(SMALL).length();

    private final NodeAccess access;

    LargeTransfersTest(@TempDir Path folder) throws IOException {
        super(folder);
        access = new NodeAccess(uri("/"), Optional.of(Files.readString(cookieFile).strip()));
    }

    @Test
    @Tag("slow")
    void largestPaymentArrivesOverHttpAndManyOverOneWebSocket() throws Exception {
        int padding = TransactionRules.MAX_BYTES - Bincode.encode(padded(0)).length();
        String hex = Bincode.encode(padded(padding)).toHex();

        try (RpcClient http = new RpcClient(access);
                RpcSocket socket = RpcSocket.open(access, _ -> {})) {
            List<CompletableFuture<JsonNode>> answers =
                    Stream.generate(() -> socket.send("decoderawtransaction", hex)).limit(8).toList();

            assertThat(answers)
                    .extracting(answer -> answer.join().path("size").intValue())
                    .containsOnly(TransactionRules.MAX_BYTES);
            assertThatThrownBy(() -> http.call("sendrawtransaction", hex))
                    .as("it reaches the rules, which know none of its inputs")
                    .isInstanceOfSatisfying(
                            RpcException.class,
                            refusal -> assertThat(refusal.reason()).isIn("INVALID", "UNKNOWN_INPUT"));
        }
    }

    @Test
    @Tag("slow")
    void fullBlockIsServedWithItsTransactionsOverHttpAndWebSocket() throws Exception {
        node.fillBlock(Collections.nCopies(IN_A_FULL_BLOCK, SMALL));

        try (RpcClient http = new RpcClient(access);
                RpcSocket socket = RpcSocket.open(access, _ -> {})) {
            assertThat(socket.call("getrawblock", 0).textValue().length()).isGreaterThan(7_990_000);
            JsonNode transactions = http.call("getblock", 0, 2).path("tx");
            assertThat(transactions.size()).isEqualTo(IN_A_FULL_BLOCK);
            assertThat(transactions.at("/0/txid").textValue()).isEqualTo(SMALL.txid().toHex());
        }
    }

    @Test
    @Tag("slow")
    void batchOfFullBlocksIsAnsweredAsFarAsItFits() throws Exception {
        node.fillBlock(Collections.nCopies(IN_A_FULL_BLOCK, SMALL));
        String block = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"getrawblock\",\"params\":[0]},";

        JsonNode answers = new ObjectMapper().readTree(post("/", "[" + block.repeat(5) + call("uptime") + "]").body());

        assertThat(answers.valueStream().map(answer -> answer.at("/error/data/reason").asText()))
                .containsExactly("", "", "", "BUSY", "BUSY", "");
    }

    @Test
    void requestOfCountlessEmptyObjectsIsNotParsedToItsEnd() throws Exception {
        JsonNode answer = json(post("/", "[" + "{},".repeat(600_000) + "{}]"));

        assertThat(answer.at("/error/data/reason").asText()).isEqualTo("PARSE_ERROR");
    }

    private static Transaction padded(int bytes) {
        return new Transaction(
                1, List.of(new TxInput(INPUT.previousOutput(), Bytes.of(new byte[bytes]), 0)), List.of(OUTPUT), 0, 0);
    }
}
