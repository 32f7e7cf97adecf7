package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.wallet.WalletFile;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deposits and new addresses of a wallet restored from a backup, and cursors after a rewind. */
class DepositsTest {
    private static final String TXID = "ab".repeat(32);
    private static final String BLOCK = "07".repeat(32);

    private final WalletShell shell;
    private final String customer;
    private String receivedAs = "";

    DepositsTest(@TempDir Path folder) throws Exception {
        shell = new WalletShell(folder);
        customer = address(3);
        shell.node().answer("getblockcount", "7");
        shell.node().answer("getblockhash", '"' + BLOCK + '"');
        shell.node().answerWith("listtransfers", this::transfers);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aDepositToAnAddressThatAnotherCopyHandedOutIsListed() {
        assertThat(deposits()).isZero();

        assertThat(shell.out().lines()).containsExactly("7:1:%s %s:0 %s 70".formatted(BLOCK, TXID, customer));
    }

    @Test
    @Tag("slow")
    void anAddressThatWasPaidIsNotHandedOutAgain() throws Exception {
        assertThat(shell.run("wallet", "new-address")).isZero();

        assertThat(shell.out().strip()).isEqualTo(address(4));
    }

    @Test
    void theWalletIsFreeWhileTheDepositsAreListed() {
        AtomicBoolean wasFree = new AtomicBoolean();
        shell.node()
                .answerWith(
                        "listtransfers",
                        parameters -> {
                            wasFree.set(shell.isFree());
                            return transfers(parameters);
                        });

        assertThat(deposits()).isZero();

        assertThat(wasFree).isTrue();
    }

    @Test
    void withoutANodeAnAddressIsHandedOutWithAWarning() throws Exception {
        shell.node().close();

        assertThat(shell.run("wallet", "new-address")).isZero();

        assertThat(shell.out().strip()).isEqualTo(address(1));
        assertThat(shell.err()).contains("not checked against the chain");
    }

    @Test
    void aCursorOfADroppedBlockIsRefused() {
        assertThat(deposits("--after", "7:1:" + BLOCK)).isZero();
        assertThat(deposits("--after", "7:1:" + "08".repeat(32))).isEqualTo(1);

        assertThat(shell.out()).isEmpty();
        assertThat(shell.err()).contains("the chain was rewound", "reconcile");
    }

    @Test
    void aCursorAboveTheNodesHeadIsRefused() {
        shell.node().refuse("getblockhash[9]", StubNode.NOT_FOUND);

        assertThat(deposits("--after", "9:0:" + BLOCK)).isEqualTo(3);

        assertThat(shell.err()).contains("the cursor is at block 9, and this node at 7");
    }

    @Test
    void aCursorWithoutAHashIsAccepted() {
        assertThat(deposits("--after", "3:0", "-o", "json")).isZero();

        assertThat(shell.out()).contains("7:1:" + BLOCK, TXID);
    }

    @Test
    void aLongListIsPrintedPageByPageAsOneJsonObject() throws Exception {
        shell.node()
                .answerWith(
                        "listtransfers",
                        parameters ->
                                parameters.path(1).isNull() && !parameters.path(3).asBoolean()
                                        ? transfers(parameters)
                                                .replace("7:1", "6:1")
                                                .replace("],\"cursor", "],\"more\":true,\"cursor")
                                        : transfers(parameters));

        assertThat(deposits("-o", "json")).as(shell.err()).isZero();

        JsonNode printed = new JsonMapper().readTree(shell.out());
        assertThat(printed.path("deposits").findValuesAsText("cursor")).containsExactly("6:1:" + BLOCK, "7:1:" + BLOCK);
        assertThat(printed.path("cursor").asText()).isEqualTo("7:1:" + BLOCK);
    }

    @Test
    void depositsInManyBlocksTakeNoCallForEachBlock() {
        List<String> cursors = IntStream.rangeClosed(1, 500).mapToObj(i -> "%d:0:%064x".formatted(i, i)).toList();
        String page =
                IntStream.rangeClosed(1, 500)
                        .mapToObj(i ->
                                """
                                {"cursor":"%d:0","blockhash":"%064x","txid":"%s","received":[{"address":"%s","vout":0,"amount":1}]}
                                """
                                        .formatted(i, i, TXID, shell.address()))
                        .collect(
                                Collectors.joining(
                                        ",", "{\"cursor\":\"500:0\",\"complete_from\":0,\"transfers\":[", "]}"));
        shell.node()
                .answerWith(
                        "listtransfers",
                        asked ->
                                asked.path(0).toString().contains(shell.address())
                                        ? page
                                        : "{\"transfers\":[],\"complete_from\":0}");

        assertThat(deposits()).as(shell.err()).isZero();

        assertThat(shell.out().lines().map(line -> line.substring(0, line.indexOf(' ')))).isEqualTo(cursors);
        assertThat(shell.node().calls()).filteredOn(call -> call.startsWith("getblockhash")).hasSizeLessThan(5);
    }

    @Test
    void collateralIsNoDeposit() {
        receivedAs =
                ",\"masternode\":{\"public_key\":\"%064x\",\"name\":\"theirs\",\"tier\":\"Bronze\",\"reward_address\":\"%s\"}"
                        .formatted(1, customer);

        assertThat(deposits()).isZero();

        assertThat(shell.out()).isEmpty();
        assertThat(shell.err()).contains(TXID + ":0 is left out", "collateral");
    }

    private int deposits(String... options) {
        return shell.run(
                Stream.concat(Stream.of("wallet", "deposits", "--gap", "20"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String address(int index) throws Exception {
        try (WalletFile file = shell.open()) {
            return file.wallet().addresses(index, index + 1).getFirst().toString();
        }
    }

    private String transfers(JsonNode parameters) {
        boolean isAsked =
                parameters.path(0).toString().contains(customer) && !parameters.path(1).asText().equals("7:1");
        String transfer =
                """
                {"cursor":"7:1","txid":"%s","received":[{"address":"%s","vout":0,"amount":70%s}]}
                """
                        .formatted(TXID, customer, receivedAs);
        return "{\"transfers\":[%s],\"cursor\":\"7:1\",\"complete_from\":0}".formatted(isAsked ? transfer : "");
    }
}
