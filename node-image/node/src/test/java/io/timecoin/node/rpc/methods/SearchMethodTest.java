package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.OpenRpc;
import io.timecoin.node.rpc.FakeMoney;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchMethodTest {
    private final JsonRpc rpc = new JsonRpc(Methods.of(new FakeNode(), _ -> true));

    @Test
    void aBlockIsFoundInEitherCase() throws Exception {
        String hash = call("getblockhash", "[0]").path("result").asText();

        JsonNode found = search(hash.substring(0, 9).toUpperCase(Locale.ROOT)).path("result");

        assertThat(found.path("blocks")).extracting(JsonNode::asText).containsExactly(hash);
        assertThat(found.path("transactions")).isEmpty();
    }

    @Test
    void aTransactionIsFoundInABlockAndInTheMempool() throws Exception {
        OpenRpc document = OpenRpc.read();
        String payment =
                document.method("sendrawtransaction").orElseThrow().examples().getFirst().parameters().toString();
        String pending = call("sendrawtransaction", payment).path("result").asText();

        for (String txid : new String[] {FakeMoney.COIN.txid().toHex(), pending}) {
            assertThat(search(txid.substring(0, 12)).at("/result/transactions"))
                    .extracting(JsonNode::asText)
                    .containsExactly(txid);
        }
    }

    @Test
    void digitsThatTheIndexDoesNotStoreCountToo() throws Exception {
        String other = FakeMoney.COIN.txid().toHex().substring(0, 60) + "0000";

        assertThat(search(other).at("/result/transactions")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abcde", "abcdefg"})
    void otherTextIsRefused(String text) throws Exception {
        assertThat(search(text).at("/error/message").asText()).isEqualTo("prefix must be 6 to 64 hex digits");
    }

    private JsonNode search(String prefix) throws Exception {
        return call("searchhashes", "[\"" + prefix + "\"]");
    }

    private JsonNode call(String method, String parameters) throws Exception {
        String call = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":%s}".formatted(method, parameters);
        return rpc.answer(call, _ -> true, DIRECT).orElseThrow();
    }
}
