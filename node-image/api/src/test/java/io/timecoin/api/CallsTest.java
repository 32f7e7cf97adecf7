package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Results.KnownTransaction;
import io.timecoin.api.Results.OutputState;
import io.timecoin.api.Results.Unspent;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Checks the typed calls against the OpenRPC document. The node's tests check the node against the same document. */
class CallsTest {
    private static final OpenRpc DOCUMENT = OpenRpc.read();
    private static final Hash TXID = Hash.fromHex("9ef81c480a00a5289a67f18b7c8beb070ef8fb6cbcbca45ce6ee4c0b4a4ebd67");
    private static final OutPoint COIN = new OutPoint(TXID, 0);
    private static final Address OWNER = Address.parse("TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm");
    private static final long HUNDRED_TIME = 10_000_000_000L;

    @Test
    void callsAboutBlocksReadTheDocumentedResults() throws RpcException {
        assertThat(example(Calls.blockCount())).isZero();
        assertThat(example(Calls.block(0)).txids()).containsExactly(TXID);
        assertThat(example(Calls.blockProof(0)).block()).isEqualTo(example(Calls.block(Hash.ZERO)).hash());
        assertThat(example(Calls.membershipChanges(0))).isEmpty();
        assertThat(example(Calls.searchHashes("9ef81c48")).transactions()).containsExactly(TXID);
        assertThat(example(Calls.rules()).inForce()).isPositive();
        assertThat(example(Calls.masternodes())).hasSize(1);
        // The examples of these two methods are abbreviated.
        assertThat(example(Calls.rawBlock(0).asJson()).isTextual()).isTrue();
        assertThat(example(Calls.genesis().asJson()).has("settings")).isTrue();
    }

    @Test
    void callsAboutCoinsReadTheDocumentedResults() throws RpcException {
        assertThat(example(Calls.balance(OWNER))).isEqualTo(HUNDRED_TIME);
        assertThat(example(Calls.unspent(List.of(OWNER), 1, Optional.of(COIN))))
                .containsExactly(new Unspent(COIN, HUNDRED_TIME, OWNER, true));
        assertThat(example(Calls.history(OWNER, 1, Optional.of(TXID))).getFirst().received())
                .isEqualTo(OptionalLong.of(HUNDRED_TIME));
        assertThat(example(Calls.historyBelow(OWNER, 1, 7))).hasSize(1);
        assertThat(example(Calls.outputState(COIN))).isEqualTo(new OutputState(true, Optional.empty()));
    }

    @Test
    void callsAboutTransactionsReadTheDocumentedResults() throws RpcException {
        KnownTransaction known = example(Calls.transaction(TXID));
        Transaction transaction = known.transaction();

        assertThat(transaction.txid()).isEqualTo(TXID);
        assertThat(known.state()).isEqualTo(KnownTransaction.State.CONFIRMED);
        assertThat(example(Calls.send(transaction))).isNotEqualTo(Hash.ZERO);
        assertThat(example(Calls.mempool())).isEmpty();
        assertThat(example(Calls.finalityProof(TXID)).certificate().startsWith(TXID.bytes())).isTrue();
        assertThat(example(Calls.subscribeToFinality(List.of(TXID)))).isEqualTo("1");
    }

    @Test
    void callsForWalletsReadTheDocumentedResults() throws RpcException {
        WalletCalls.TransferPage page = example(WalletCalls.transfers(List.of(OWNER), Optional.empty(), 1, false));

        assertThat(page.cursor()).contains(new WalletCalls.Cursor(7, 2));
        assertThat(page.transfers().getFirst().received())
                .containsExactly(new WalletCalls.Received(OWNER, 0, HUNDRED_TIME, Optional.empty()));
        assertThat(example(WalletCalls.outputs(List.of(OWNER), Optional.empty())).getFirst().spend()).isEmpty();
        assertThat(example(WalletCalls.masternode(new PublicKey(TXID.bytes()))).name()).isEqualTo("gold-0");
        WalletCalls.NewestRegistration newest = example(WalletCalls.registration(new PublicKey(TXID.bytes())));
        assertThat(newest.masternode()).map(Member::name).contains("gold-0");
        assertThat(newest.collateral()).isEmpty();
        assertThat(newest.awaitsBlock()).isFalse();
    }

    @Test
    void aSummaryReadsTheDocumentedResult() throws RpcException {
        WalletCalls.Total all = new WalletCalls.Total(HUNDRED_TIME, 1);
        WalletCalls.Total none = new WalletCalls.Total(0, 0);

        assertThat(example(WalletCalls.summary(List.of(OWNER))))
                .isEqualTo(
                        new WalletCalls.Summary(
                                0,
                                List.of(new WalletCalls.AddressSummary(OWNER, all, all, none, none)),
                                List.of(),
                                true));
    }

    @Test
    void anErrorHasOnlyTheNumbersThatTheNodeSent() throws RpcException {
        RpcException counting = RpcException.of(RpcJson.parse("{\"data\":{\"percent_done\":0}}"));
        RpcException pruned = RpcException.of(RpcJson.parse("{\"data\":{\"pruned_below\":7}}"));

        assertThat(counting.percentDone()).hasValue(0);
        assertThat(counting.prunedBelow()).isEmpty();
        assertThat(pruned.percentDone()).isEmpty();
        assertThat(pruned.prunedBelow()).hasValue(7);
    }

    @Test
    void aMalformedResultIsAnErrorAndNeverZero() {
        assertThatThrownBy(() -> Calls.blockCount().read(RpcJson.parse("\"many\"")))
                .isInstanceOfSatisfying(
                        RpcException.class, e -> assertThat(e.reason()).isEqualTo(RpcException.MALFORMED))
                .hasMessage("the node's answer to getblockcount is malformed: expected an integer, found string");
    }

    /** Reads the first example of the call's method, which must take as many parameters as the call sends. */
    private static <T> T example(Call<T> call) throws RpcException {
        ApiMethod method = DOCUMENT.method(call.method()).orElseThrow();
        int required = (int) method.parameters().stream().filter(ApiMethod.Parameter::required).count();
        assertThat(call.parameters()).as(call.method()).hasSizeBetween(required, method.parameters().size());
        JsonNode result = method.examples().getFirst().result();
        return call.read(result);
    }
}
