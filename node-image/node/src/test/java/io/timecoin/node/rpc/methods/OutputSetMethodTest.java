package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import org.junit.jupiter.api.Test;

class OutputSetMethodTest {
    private static final String CALL =
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"gettxoutsetinfo\"}";

    private final FakeNode node = new FakeNode();
    private final JsonRpc rpc = new JsonRpc(OutputSetMethod.of(node));

    @Test
    void whileTheOutputsAreReadOthersHearThatTheNodeIsBusyAndALaterCallIsAnswered()
            throws Exception {
        node.ledger().readSlowly();
        Thread first = Thread.ofVirtual().start(this::call);
        node.ledger().awaitReading();

        assertThat(call().at("/error/data/reason").textValue()).isEqualTo("BUSY");

        node.ledger().finishReading();
        first.join();
        assertThat(call().at("/result/txouts").longValue()).isEqualTo(1);
    }

    private JsonNode call() {
        try {
            return rpc.answer(CALL, _ -> true, DIRECT).orElseThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
