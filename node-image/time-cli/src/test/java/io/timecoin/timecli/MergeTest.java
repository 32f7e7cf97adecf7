package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.wallet.Spending;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergeTest {
    private final WalletShell shell;

    MergeTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
        shell.node().answer("getrules", "{\"inForce\":2}");
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 3));
        shell.node().acceptAs("final");
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aPersonSeesTheCostAndThenTheResult() {
        assertThat(shell.typing("y\n", "wallet", "merge")).isZero();

        assertThat(shell.err())
                .containsSubsequence(
                        "transactions  1",
                        "fee           0.00100000",
                        "[y/N]",
                        "merged away 2 coins in 1 transaction; fee 0.001 TIME");
        assertThat(shell.node().submitted().getFirst().outputs())
                .containsExactly(Spending.output(299_900_000, Address.parse(shell.address())));
    }

    @Test
    void aFeeThatRisesFarAboveTheConfirmedOneEndsTheMerge() {
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 50));
        shell.node()
                .answerWith("getmempoolinfo", _ -> "{\"sizefee\":%d}".formatted(shell.err().contains("[y/N]") ? 1 : 0));

        assertThat(shell.typing("y\n", "wallet", "merge", "--timeout", "0")).isEqualTo(1);

        assertThat(shell.err()).contains("twice the amount that you confirmed");
        assertThat(shell.node().submitted()).isEmpty();
    }

    @Test
    void aTransactionThatStaysPendingIsNamedAndTheOtherCoinsAreMerged() {
        shell.node().acceptAs("pending");
        shell.run("send", shell.address(), "all", "--timeout", "0");
        Transaction stuck = shell.node().submitted().getFirst();
        shell.node().acceptAs("final");
        shell.node()
                .answer(
                        "gettransaction[\"" + stuck.txid() + "\"]",
                        "{\"state\":\"pending\",\"hex\":\"%s\"}".formatted(Bincode.encode(stuck).toHex()));
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 5));

        assertThat(shell.typing("y\n", "wallet", "merge", "--timeout", "0")).isZero();

        assertThat(shell.err())
                .containsSubsequence(
                        stuck.txid() + " are left out", "wallet pending", "[y/N]", "merged away 1 coin in");
    }

    @Test
    void theWalletIsFreeWhileTheMergeWaitsForABlock() {
        AtomicBoolean wasFree = new AtomicBoolean();
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 50));
        shell.node()
                .answerWith(
                        "getmempoolinfo",
                        _ -> {
                            wasFree.compareAndSet(false, shell.isFree());
                            return "{\"sizefee\":%d}".formatted(wasFree.get() ? 0 : 1);
                        });

        assertThat(shell.run("wallet", "merge")).isZero();

        assertThat(wasFree).isTrue();
        assertThat(shell.err()).contains("merged away 49 coins in 1 transaction; fee 0.001 TIME");
    }

    @Test
    void aDryRunAndAFeeAboveTheMostSendNothing() {
        assertThat(shell.run("wallet", "merge", "--dry-run", "-o", "json")).isZero();
        assertThat(shell.out())
                .isEqualToIgnoringWhitespace("{\"fewer_coins\":2,\"transactions\":1,\"fee\":0.00100000}");

        assertThat(shell.run("wallet", "merge", "--max-fee", "0.0009")).isEqualTo(2);
        assertThat(shell.node().submitted()).isEmpty();
    }

    @Test
    void aStepThatIsPendingIsRepeatedAndNotSignedAgain() {
        shell.node().acceptAs("pending");
        assertThat(shell.run("wallet", "merge", "--timeout", "0")).isEqualTo(4);
        assertThat(shell.interruptNotice())
                .contains(shell.node().submitted().getFirst().txid() + " may still become final");

        assertThat(shell.run("wallet", "merge", "--timeout", "0")).isEqualTo(4);

        assertThat(shell.err()).contains("the merge is not complete", "no quorum", "run the same command again");
        assertThat(shell.node().submitted()).hasSize(1);
    }
}
