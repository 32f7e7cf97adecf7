package io.timecoin.node.rpc;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import io.timecoin.node.rpc.methods.Methods;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;

@Tag("fuzz")
@Tag("slow")
class RpcFuzzTest {
    private static final JsonRpc RPC = new JsonRpc(Methods.of(new FakeNode(), _ -> true));

    /** Every request gets a valid JSON-RPC response, and none causes an internal failure. */
    @FuzzTest(maxDuration = "30m")
    void anyRequestIsAnsweredOrRefusedWithAReason(byte[] request) throws InterruptedException {
        RPC.answer(new String(request, StandardCharsets.UTF_8), _ -> true, DIRECT).ifPresent(RpcFuzzTest::check);
    }

    private static void check(JsonNode answer) {
        if (answer.isArray()) {
            assertThat(answer).isNotEmpty();
            answer.forEach(RpcFuzzTest::check);
            return;
        }
        boolean first = !answer.has("jsonrpc");
        assertThat(answer.has("id")).isTrue();
        assertThat(answer.has("result") && answer.has("error")).isEqualTo(first);
        assertThat(answer.hasNonNull("result") && answer.hasNonNull("error")).isFalse();
    }
}
