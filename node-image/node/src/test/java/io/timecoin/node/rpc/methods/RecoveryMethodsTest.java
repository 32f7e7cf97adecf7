package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.rpc.FakeMoney;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The size limits of a recovery. */
class RecoveryMethodsTest {
    private static final int MEGABYTE = 1 << 20;

    private final FakeNode node = new FakeNode();

    @Test
    void aRecordAboveATenthOfTheHeapIsRefusedAndReleased() throws InterruptedException {
        JsonRpc rpc = new JsonRpc(RecoveryMethods.of(node, 10 * MEGABYTE));
        assertThat(stage(rpc, 0, MEGABYTE).path("result").asInt()).isEqualTo(MEGABYTE);

        assertThat(error(stage(rpc, MEGABYTE, 1))).contains("heap of 10 MB holds a record of 1 MB at most");

        assertThat(error(stage(rpc, MEGABYTE, 1))).contains("the 0 bytes staged so far");
    }

    @Test
    void noHeapAdmitsAnOffsetBeyondTheLargestRecord() throws InterruptedException {
        JsonRpc rpc = new JsonRpc(RecoveryMethods.of(node, Long.MAX_VALUE));

        assertThat(error(stage(rpc, RecoveryRecord.MAX_BYTES + 1, 1)))
                .contains("offset", "" + RecoveryRecord.MAX_BYTES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"previewrecovery", "declarerecovery"})
    void aStatementIsRefusedBeforeItIsBuiltIfItsPaymentsDoNotFit(String method) throws InterruptedException {
        node.ledger()
                .startWithDebt(
                        new Transaction(
                                1,
                                List.of(new TxInput(FakeMoney.COIN, Bytes.EMPTY, 0)),
                                List.of(new TxOutput(1, Bytes.of(new byte[MEGABYTE]))),
                                0,
                                0));
        JsonRpc rpc = new JsonRpc(RecoveryMethods.of(node, 10 * MEGABYTE));

        JsonNode answer = call(rpc, method, "[\"%s\"]".formatted("01".repeat(NodeId.LENGTH)));

        assertThat(error(answer)).contains("restart it with a heap of 10 times the record");
        assertThat(node.recovery().statement()).isEmpty();
    }

    private static JsonNode stage(JsonRpc rpc, int offset, int bytes) throws InterruptedException {
        return call(rpc, "stagerecovery", "%d,\"%s\"".formatted(offset, "00".repeat(bytes)));
    }

    private static JsonNode call(JsonRpc rpc, String method, String parameters) throws InterruptedException {
        String request =
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":[%s]}".formatted(method, parameters);
        return rpc.answer(request, _ -> true, DIRECT).orElseThrow();
    }

    private static String error(JsonNode answer) {
        return answer.at("/error/message").asText();
    }
}
