package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.rpc.FakeMoney;
import io.timecoin.node.rpc.FakeNode;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoinMethodsTest {
    private final FakeNode node = new FakeNode();
    private final JsonRpc rpc = new JsonRpc(Methods.of(node, _ -> true));

    @Test
    void aCoinLockedForATransactionThatLeftTheMempoolIsNotSpendable() throws Exception {
        assertThat(call("getbalance").decimalValue()).isEqualByComparingTo("100");

        node.ledger().lockFor(Hash.ZERO);

        assertThat(call("getbalance").decimalValue()).isZero();
        assertThat(call("listunspent")).isEmpty();
        JsonNode held = call("listunspent", "0,null,[],null,null,true").path(0);
        assertThat(held.path("spendable").asText()).isEqualTo("false");
        assertThat(held.path("spender").asText()).isEqualTo(Hash.ZERO.toHex());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void aClaimedCoinIsDisputedUntilItIsSpentAndSpendableAfterTheClosingBlock(int otherCoins) throws Exception {
        String owner = "[\"" + FakeMoney.OWNER + "\"]";
        node.ledger().reward(otherCoins);
        node.ledger().lockFor(Hash.ZERO);
        assertThat(call("listdisputed", owner)).as("locks of earlier rule sets never end").isEmpty();

        node.ledger().claimFor(Hash.ZERO, 0);
        assertThat(call("listdisputed", owner))
                .singleElement()
                .satisfies(held -> {
                    assertThat(held.path("spender").asText()).isEqualTo(Hash.ZERO.toHex());
                    assertThat(held.path("free_at").asLong()).isEqualTo(held.path("since").asLong() + 600);
                    assertThat(held.has("released")).isFalse();
                });

        node.ledger().claimFor(Hash.ZERO, OutputLock.NO_SET);
        assertThat(call("listdisputed", owner))
                .singleElement()
                .satisfies(freed -> {
                    assertThat(freed.path("spendable").booleanValue()).isTrue();
                    assertThat(freed.path("released").asText()).isEqualTo(Hash.ZERO.toHex());
                    assertThat(freed.has("free_at")).isFalse();
                });
    }

    @Test
    void aCoinFromAnUnknownBlockIsStillConfirmed() throws Exception {
        node.ledger().reward(1);
        String txid = Sha256.hash(Bytes.utf8("0")).toHex();

        assertThat(call("gettxout", "\"" + txid + "\"").path("confirmations").asLong()).isPositive();
    }

    @Test
    void aPrunedNodeRefusesToListTransfersAcrossTheGap() throws Exception {
        node.prune(500);
        JsonRpc transfers = new JsonRpc(new TransferMethod(node).methods());
        String call = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"listtransfers\",\"params\":[[\"%s\"],\"%s\"]}";

        assertThat(
                        transfers
                                .answer(call.formatted(FakeMoney.OWNER, "499:0"), _ -> true, DIRECT)
                                .orElseThrow()
                                .at("/error/message")
                                .asText())
                .contains("pruned the blocks below 500");
        assertThat(
                        transfers
                                .answer(call.formatted(FakeMoney.OWNER, "500:0"), _ -> true, DIRECT)
                                .orElseThrow()
                                .at("/result/complete_from")
                                .asInt())
                .isEqualTo(500);
    }

    @Test
    void collateralIsListedAsSuchAndIsSpendableOnceItsMasternodeHasLeft() throws Exception {
        node.deposit(true);

        assertThat(call("getbalance").decimalValue()).isEqualByComparingTo("100");
        assertThat(call("listunspent")).hasSize(1);
        assertThat(call("listunspent", "0,null,[],null,null,true").at("/0/masternode/name").asText()).isEqualTo("mine");
        assertThat(call("getmasternode", "\"" + FakeMoney.JOINING.toHex() + "\"").path("state").asText())
                .isEqualTo("joining");
        assertThat(call("getmasternode", "\"mine\"").path("public_key").asText()).isEqualTo(FakeMoney.JOINING.toHex());

        node.deposit(false);

        assertThat(call("getbalance").decimalValue()).isEqualByComparingTo("1100");
    }

    @Test
    void aBalanceIsTheSumOfAllCoinsHoweverMany() throws Exception {
        node.ledger().reward(10_500);

        assertThat(call("getbalance").decimalValue()).isEqualByComparingTo("100.00010500");
    }

    @Test
    @Tag("slow")
    void pagingListsEachCoinOnceAndFilteredCoinsDoNotCountTowardsTheLimit() throws Exception {
        node.ledger().reward(10_500);
        List<String> listed = new ArrayList<>();
        JsonNode page = call("listunspent");
        while (!page.isEmpty()) {
            page.forEach(coin -> listed.add(id(coin)));
            page = call("listunspent", "0,99,[],7000,\"" + listed.getLast() + "\"");
        }

        assertThat(listed).hasSize(10_501).doesNotHaveDuplicates();
        assertThat(call("listunspent", "1,99,[],1"))
                .as("the only one that stands in a block")
                .hasSize(1)
                .allMatch(coin -> id(coin).equals(FakeMoney.COIN.toString()));
    }

    private static String id(JsonNode coin) {
        return coin.path("txid").asText() + ":" + coin.path("vout").asText();
    }

    private JsonNode call(String method) throws InterruptedException {
        return call(method, "");
    }

    private JsonNode call(String method, String parameters) throws InterruptedException {
        String call = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":[%s]}".formatted(method, parameters);
        return rpc.answer(call, _ -> true, DIRECT).orElseThrow().path("result");
    }
}
