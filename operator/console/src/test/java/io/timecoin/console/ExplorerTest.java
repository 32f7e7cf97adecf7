package io.timecoin.console;

import static io.timecoin.console.RawHttp.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Looking up blocks, transactions and addresses in the console. */
class ExplorerTest {
    private static final String BLOCK = "aa".repeat(32);
    private static final String PAYMENT = "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb";
    private static final String ADDRESS = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";

    private FakeNetwork network;
    private Console console;

    @BeforeEach
    void start() throws IOException {
        network = new FakeNetwork(3);
        IntStream.rangeClosed(0, 45).forEach(this::commit);
        console = Console.start(network, 0, "a key", Clock.systemUTC());
    }

    @AfterEach
    void stop() {
        console.close();
        network.close();
    }

    private void commit(int height) {
        network.results.put("getblockcount[]", Integer.toString(height));
        network.results.put("getblock[%d]".formatted(height), block(height, 1));
        network.results.put("getblockhash[%d]".formatted(height), "\"%064x\"".formatted(height));
    }

    private static String block(int height, int transactions) {
        return """
        {"height": %d, "hash": "%064x", "previousblockhash": "%064x", "time": 1, "nTx": %d, "block_reward": 1250000000, "tx": [%s]}
        """
                .formatted(
                        height,
                        height,
                        height - 1,
                        transactions,
                        IntStream.range(0, transactions)
                                .mapToObj("\"%064x\""::formatted)
                                .collect(Collectors.joining(",")));
    }

    private static String proof(String... signers) {
        return """
        {"height": 7, "round": 0, "block": "%1$s", "utxo": "%1$s", "signatures": [%2$s]}
        """
                .formatted(
                        BLOCK,
                        Stream.of(signers)
                                .map(name ->
                                        "{\"voter\": \"%s\", \"signature\": \"%s\"}"
                                                .formatted(FakeNetwork.key(name).toHex(), "00".repeat(64)))
                                .collect(Collectors.joining(",")));
    }

    @Test
    void anAddressShowsItsBalanceAndThePageOfHistoryThatIsAskedFor() throws IOException {
        String entry = "[{\"txid\": \"%s\", \"height\": %d, \"received\": 1.5, \"spent\": 0.0}]";
        String call = "getaddresshistory[\"" + ADDRESS + "\",50%s]";
        network.results.put("getbalance[\"%s\"]".formatted(ADDRESS), "12.50000000");
        network.results.put(call.formatted(""), entry.formatted(PAYMENT, 9));
        network.results.put(call.formatted(",\"" + PAYMENT + "\""), entry.formatted(BLOCK, 8));
        network.results.put(call.formatted(",8"), entry.formatted(BLOCK, 7));
        String page = "/addresses/" + ADDRESS;

        assertThat(get(page).path("balance").asText()).isEqualTo("12.5");
        assertThat(get(page).at("/history/0/received").asText()).isEqualTo("1.5");
        assertThat(get(page + "?before=" + PAYMENT).at("/history/0/height").asLong()).isEqualTo(8);
        assertThat(get(page + "?before=8").at("/history/0/height").asLong()).isEqualTo(7);
    }

    @Test
    void anAddressShowsAPaymentThatIsInNoBlockYet() throws IOException {
        network.unknownMethods.clear();
        network.results.put("getbalance[\"%s\"]".formatted(ADDRESS), "1.5");
        network.results.put("getaddresshistory[\"%s\",50]".formatted(ADDRESS), "[]");
        network.results.put(
                "getaddressmempool[[\"%s\"]]".formatted(ADDRESS),
                "[{\"txid\": \"%s\", \"final\": true, \"senders\": [], \"received\": [{\"address\": \"%s\", \"vout\": 0, \"amount\": 1.5}]}]"
                        .formatted(PAYMENT, ADDRESS));

        assertThat(get("/addresses/" + ADDRESS).at("/unconfirmed/0").valueStream().map(JsonNode::asText))
                .containsExactly(PAYMENT, "true", "1.5", "0");
    }

    @Test
    void pagesOfBlocksLeadToTheFirstAndBack() throws IOException {
        JsonNode first = get("/blocks");
        JsonNode second = get(first.path("older").asText());
        JsonNode last = get(second.path("older").asText());

        assertThat(first.at("/blocks/0/height").asLong()).isEqualTo(45);
        assertThat(first.has("newer")).isFalse();
        assertThat(second.at("/blocks/0/height").asLong()).isEqualTo(25);
        assertThat(last.path("blocks").findValuesAsText("height")).containsExactly("5", "4", "3", "2", "1", "0");
        assertThat(last.has("older")).isFalse();
        assertThat(second.path("newer").asText()).as("the page that shows new blocks").isEqualTo("/blocks");
        assertThat(get(second.path("newer").asText()).path("blocks")).isEqualTo(first.path("blocks"));
    }

    @Test
    void thePolledListOfBlocksReadsOnlyThoseThatAreNew() throws IOException {
        get("/blocks");
        network.calls.clear();
        commit(46);

        assertThat(get("/blocks").path("blocks").findValuesAsText("height")).hasSize(20).startsWith("46", "45");
        assertThat(network.calls).filteredOn(call -> call.contains("getblock[")).hasSize(1);
    }

    @Test
    void aBlockThatARewindHasReplacedIsReadAgain() throws IOException {
        get("/blocks");
        network.results.put("getblockhash[45]", "\"" + BLOCK + "\"");
        network.results.put("getblock[45]", block(45, 3).replace("%064x".formatted(45), BLOCK));

        assertThat(get("/blocks").at("/blocks/0/hash").asText()).isEqualTo(BLOCK);
    }

    @Test
    void anExtraBlockShowsItsKindAndTheFeesThatItCarries() throws IOException {
        network.results.put(
                "getblock[45]", block(45, 2).replace("1250000000", "0, \"extra\": true, \"carried_fees\": 300000"));
        network.results.put("getblockproof[45]", proof());

        assertThat(get("/blocks").path("blocks").findValuesAsText("extra")).startsWith("true", "false");
        assertThat(get("/blocks/45").at("/block/carriedFees").asText()).isEqualTo("0.003");
    }

    @Test
    void aLongBlockIsShownInPages() throws IOException {
        network.results.put("getblock[7]", block(7, 120));
        network.results.put("getblockproof[7]", proof());

        JsonNode first = get("/blocks/7");
        JsonNode last = get("/blocks/7?from=100");

        assertThat(first.path("transactions")).hasSize(50);
        assertThat(first.path("more").asText()).isEqualTo("/blocks/7?from=50");
        assertThat(last.path("transactions")).hasSize(20);
        assertThat(last.has("more")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3000000000", "4294967297", "99999999999999999999"})
    void aNumberPastTheEndIsNotMistakenForASmallOne(String number) throws IOException {
        network.results.put("getblock[7]", block(7, 120));
        network.results.put("getblockproof[7]", proof());

        RawHttp.Reply page = RawHttp.request(console, "GET /blocks/7?from=" + number, LOCAL);

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.json().path("transactions")).isEmpty();
        assertThat(page.json().has("more")).isFalse();
        assertThat(get("/blocks?below=" + number)).isEqualTo(get("/blocks"));
    }

    @Test
    void aCertificateNamesWhoSignedAndWhoDidNot() throws IOException {
        network.results.put("getblockproof[7]", proof("gold-00", "gold-02"));

        JsonNode certificate = get("/blocks/7").path("certificate");

        assertThat(certificate.path("signedBy").toString()).isEqualTo("[\"gold-00\",\"gold-02\"]");
        assertThat(certificate.path("notSignedBy").toString()).isEqualTo("[\"gold-01\"]");
    }

    @Test
    void aTransactionShowsItsFeeAndSendersAndEveryDigit() throws IOException {
        Transaction parent =
                new Transaction(
                        1, List.of(), List.of(new TxOutput(1_234_567_890_112_445_678L, Bytes.utf8(ADDRESS))), 0, 0);
        Transaction payment =
                SpendProof.sign(
                        Hash.ZERO,
                        new Transaction(
                                1,
                                List.of(new TxInput(new OutPoint(parent.txid(), 0), Bytes.EMPTY, 0)),
                                List.of(new TxOutput(1_234_567_890_112_345_678L, Bytes.utf8(ADDRESS))),
                                0,
                                0),
                        new Ed25519().signer(Bytes.fromHex("01".repeat(32))));
        known(payment);

        JsonNode pruned = get("/transactions/" + payment.txid()).path("transaction");
        assertThat(pruned.at("/vout/0/value").asText()).isEqualTo("12345678901.12345678");
        assertThat(pruned.path("senders").toString()).isEqualTo("[\"" + ADDRESS + "\"]");
        assertThat(pruned.has("fee")).isFalse();

        known(parent);
        assertThat(get("/transactions/" + payment.txid()).at("/transaction/fee").asText()).isEqualTo("0.001");

        network.calls.clear();
        assertThat(get("/transactions/" + payment.txid()).at("/transaction/fee").asText()).isEqualTo("0.001");
        assertThat(network.calls)
                .as("a polled page reads no parent again")
                .noneMatch(call -> call.contains(parent.txid().toHex()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gold-00", "gold-01", "gold-02"})
    void theOneNodeThatHasTheHistoryIsAsked(String archive) throws IOException {
        network.nodes().keySet().stream()
                .filter(name -> !name.equals(archive))
                .forEach(name -> network.prune(name, 40));

        JsonNode page = get("/blocks?below=10");

        assertThat(page.path("blocks")).hasSize(10);
        assertThat(page.has("historyFrom")).isFalse();
        assertThat(network.calls)
                .filteredOn(call -> call.contains("getblock["))
                .allMatch(call -> call.startsWith(archive));
    }

    @Test
    void whereAllNodesArePrunedEveryPageSaysWhatIsMissing() throws IOException {
        network.prune("gold-00", 44);
        network.prune("gold-01", 40);
        network.prune("gold-02", 42);
        network.results.put("getbalance[\"%s\"]".formatted(ADDRESS), "1.0");
        network.results.put("getaddresshistory[\"%s\",50]".formatted(ADDRESS), "[]");

        JsonNode blocks = get("/blocks");

        assertThat(blocks.path("blocks").findValuesAsText("height")).hasSize(6).endsWith("40");
        assertThat(blocks.has("older")).isFalse();
        assertThat(blocks.path("historyFrom").asLong()).isEqualTo(40);
        assertThat(get("/addresses/" + ADDRESS).path("historyFrom").asLong()).isEqualTo(40);
        network.results.put("masternodelist[]", "{\"masternodes\": []}");
        for (String path : List.of("/transactions/", "/blocks/", "/search?q=")) {
            assertThat(get(path + PAYMENT).path("error").asText()).contains("History below block 40 is missing");
        }
    }

    @Test
    void aNodeThatFailsIsPassedOver() throws IOException {
        network.results.remove("getblockchaininfo[]");
        network.prune("gold-02", 0);

        assertThat(get("/blocks").path("blocks")).hasSize(20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"reason": "BUSY", "percent_done": 43} | 43
                    {"reason": "BUSY"}                     | ''
                    """)
    void anAddressWhoseCoinsAreNotCountedYetShowsItsHistory(String error, String percent) throws IOException {
        network.errors.put("getbalance[\"%s\"]".formatted(ADDRESS), error);
        network.results.put(
                "getaddresshistory[\"%s\",50]".formatted(ADDRESS),
                "[{\"txid\": \"%s\", \"height\": 9, \"received\": 1.5}]".formatted(PAYMENT));

        JsonNode page = get("/addresses/" + ADDRESS);

        assertThat(page.has("balance")).isFalse();
        assertThat(page.path("balanceProblem").asText()).startsWith("failed: getbalance");
        assertThat(page.path("percentCounted").asText()).isEqualTo(percent);
        assertThat(page.at("/history/0/received").asText()).isEqualTo("1.5");
        assertThat(page.at("/history/0").has("spent")).as("unknown is not 0").isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "registered_at": 17, "locked_collateral": 0.0      | 0
                    "registered_at": 17, "locked_collateral": 100000.5 | 100000.5
                    """)
    void aMasternodeShowsOnlyTheCollateralThatItLocked(String fields, String locked) throws IOException {
        network.results.put(
                "masternodelist[]",
                "{\"masternodes\": [{\"address\": \"gold-01\", \"collateral\": 100000, %s}]}".formatted(fields));

        assertThat(get("/masternodes/gold-01").path("lockedCollateral").asText()).isEqualTo(locked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/blocks", "/blocks/99"})
    void everyPageNamesTheNetwork(String path) throws IOException {
        assertThat(get(path).path("network").asText()).isEqualTo("fake");
    }

    private void known(Transaction transaction) {
        network.results.put(
                "gettransaction[\"%s\"]".formatted(transaction.txid()),
                "{\"state\": \"confirmed\", \"hex\": \"%s\", \"vout\": [{\"value\": %s}]}"
                        .formatted(
                                Bincode.encode(transaction).toHex(),
                                Amounts.text(transaction.outputs().getFirst().value())));
    }

    @ParameterizedTest
    @CsvSource({
        "/blocks/99, not found",
        "/transactions/xyz, there is no such transaction: \"xyz\" is not a hash",
        "/blocks/abc, there is no such block",
        "/addresses/genesis, \"genesis\" is not an address",
        "/masternodes/x, not found",
        "/else, there is no page else",
    })
    void whatIsNotThereIsSaidInWords(String path, String words) throws IOException {
        RawHttp.Reply reply = RawHttp.request(console, "GET " + path, LOCAL);

        assertThat(reply.status()).isEqualTo(404);
        assertThat(reply.json().path("error").asText()).startsWith(words);
    }

    private JsonNode get(String path) throws IOException {
        return RawHttp.request(console, "GET " + path, LOCAL).json();
    }
}
