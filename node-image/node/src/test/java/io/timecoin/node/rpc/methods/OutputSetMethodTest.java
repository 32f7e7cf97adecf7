package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OutputSetMethodTest {
    private static final String CALL = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"gettxoutsetinfo\"}";

    private final FakeNode node = new FakeNode();
    private final AtomicLong now = new AtomicLong();
    private final JsonRpc rpc = new JsonRpc(OutputSetMethod.of(node, now::get));

    @Test
    void whileTheOutputsAreReadOthersHearThatTheNodeIsBusyAndALaterCallIsAnswered() throws Exception {
        node.ledger().readSlowly();
        Thread first = Thread.ofVirtual().start(this::call);
        node.ledger().awaitReading();

        assertThat(call().at("/error/data/reason").textValue()).isEqualTo("BUSY");

        node.ledger().finishReading();
        first.join();
        assertThat(call().at("/result/txouts").longValue()).isEqualTo(1);
    }

    @Test
    void aScanOfSeveralMinutesIsDeliveredToAClientThatKeepsAsking() throws Exception {
        beginAndLeave();
        for (int calls = 0; calls < 10; calls++) {
            now.addAndGet(OutputSetMethod.ABANDONED_AFTER.toNanos());
            callAndLeave();
        }
        node.ledger().finishReading();
        assertThat(node.ledger().awaitScans()).containsExactly(true);
        now.addAndGet(OutputSetMethod.RESULT_TTL.toNanos());

        assertThat(call().at("/result/txouts").longValue()).isEqualTo(1);
        assertThat(node.ledger().awaitScans()).containsExactly(true);
    }

    @Test
    void aScanThatNobodyAwaitsStopsAndTheNextCallBeginsAnother() throws Exception {
        beginAndLeave();
        now.addAndGet(OutputSetMethod.ABANDONED_AFTER.toNanos() + 1);
        node.ledger().finishReading();
        assertThat(node.ledger().awaitScans()).containsExactly(false);

        assertThat(call().at("/result/txouts").longValue()).isEqualTo(1);
        assertThat(node.ledger().awaitScans()).containsExactly(false, true);
    }

    @Test
    void aStaleResultIsNotDelivered() throws Exception {
        beginAndLeave();
        node.ledger().finishReading();
        assertThat(node.ledger().awaitScans()).hasSize(1);
        now.addAndGet(OutputSetMethod.RESULT_TTL.toNanos() + 1);

        assertThat(call().at("/result/txouts").longValue()).isEqualTo(1);
        assertThat(node.ledger().awaitScans()).hasSize(2);
    }

    private void beginAndLeave() throws InterruptedException {
        node.ledger().readSlowly();
        callAndLeave();
        node.ledger().awaitReading();
    }

    /** Makes a call that ends at once, without the result of a running scan. */
    private void callAndLeave() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(this::call).hasCauseInstanceOf(InterruptedException.class);
    }

    private JsonNode call() {
        try {
            return rpc.answer(CALL, _ -> true, DIRECT).orElseThrow();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
