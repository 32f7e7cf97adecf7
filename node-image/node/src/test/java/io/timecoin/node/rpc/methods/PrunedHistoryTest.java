package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.rpc.FakeMoney;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No method of a pruned node presents what it has pruned as something that never was. */
class PrunedHistoryTest {
    private static final String OWNER = "'" + FakeMoney.OWNER + "'";
    private static final String UNKNOWN = "'" + Hash.ZERO + "'";
    private static final Transaction PAYMENT =
            SpendProof.sign(
                    new FakeNode().chainId(),
                    new Transaction(
                            1,
                            List.of(new TxInput(new OutPoint(Hash.ZERO, 0), Bytes.EMPTY, 0)),
                            List.of(new TxOutput(1_000, Bytes.utf8(FakeMoney.OWNER))),
                            0,
                            1_795_168_812),
                    new Ed25519().signer(Bytes.fromHex("01".repeat(32))));

    private final FakeNode node = new FakeNode();
    private final JsonRpc rpc = new JsonRpc(Methods.of(node, _ -> true));

    static Stream<String> lookups() {
        String hex = "'" + Bincode.encode(PAYMENT).toHex() + "'";
        return Stream.of(
                "getblock 499",
                "getblock " + UNKNOWN,
                "getrawblock 499",
                "getblockhash 499",
                "getblockproof 499",
                "gettransaction " + UNKNOWN,
                "getrawtransaction " + UNKNOWN,
                "getfinalityproof " + UNKNOWN,
                "getutxostate " + UNKNOWN,
                "getaddresshistory " + OWNER + ",1," + UNKNOWN,
                "sendrawtransaction " + hex,
                "sendrawtransaction " + hex + ",1");
    }

    @ParameterizedTest
    @MethodSource("lookups")
    void aFailedLookupKeepsItsCodeAndNamesThePrunedHeight(String lookup) throws Exception {
        JsonNode unpruned = call(lookup).path("error");
        assertThat(unpruned.toString()).doesNotContain("pruned");

        node.prune(500);

        JsonNode pruned = call(lookup).path("error");
        assertThat(pruned.at("/data/pruned_below").intValue()).isEqualTo(500);
        assertThat(pruned.path("message").asText()).contains("pruned", "500");
        assertThat(pruned.path("code")).isEqualTo(unpruned.path("code"));
        assertThat(pruned.at("/data/reason")).isEqualTo(unpruned.at("/data/reason"));
    }

    @Test
    void aBlockAboveTheHeadIsNotPruned() throws Exception {
        node.prune(500);

        assertThat(call("getblock 500").path("error").toString()).contains("NOT_FOUND").doesNotContain("pruned");
    }

    @Test
    void aPartialHistorySaysWhereItIsComplete() throws Exception {
        assertThat(call("getaddresshistory " + OWNER).at("/result/0").has("complete_from")).isFalse();

        node.prune(500);

        assertThat(call("getaddresshistory " + OWNER).at("/result/0/complete_from").intValue()).isEqualTo(500);
        assertThat(call("listtransfers [" + OWNER + "]").at("/error/data/pruned_below").intValue()).isEqualTo(500);
    }

    @Test
    void aCoinOfAPrunedBlockIsListedAsConfirmed() throws Exception {
        node.ledger().reward(1);
        node.prune(500);

        assertThat(call("listunspent 1").path("result")).hasSize(2);
    }

    @Test
    void anInputThatIsNotBackfilledYetMakesTheAmountUnknownAndNotZero() throws Exception {
        node.fillBlock(List.of(PAYMENT));

        assertThat(call("getaddresshistory " + OWNER).at("/result/0/spent").isNull()).isTrue();
    }

    /**
     * @param line the method, a space, and its parameters with single quotes
     */
    private JsonNode call(String line) throws InterruptedException {
        String[] parts = line.split(" ", 2);
        String request = "{'jsonrpc':'2.0','id':1,'method':'%s','params':[%s]}".formatted(parts[0], parts[1]);
        return rpc.answer(request.replace('\'', '"'), _ -> true, DIRECT).orElseThrow();
    }
}
