package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SendTest {
    private static final String RECEIVER = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";

    private final WalletShell shell;

    SendTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
    }

    /** Coins of 20 and 100 TIME. */
    @BeforeEach
    void pay() {
        shell.node()
                .answer(
                        "listunspent",
                        """
                        [{"txid":"%1$064x","vout":0,"amount":20,"spendable":true,"address":"%2$s"},
                         {"txid":"%1$064x","vout":1,"amount":100,"spendable":true,"address":"%2$s"}]
                        """
                                .formatted(1, shell.address()));
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aPersonSeesTheCostAndIsAsked() {
        assertThat(shell.typing("n\n", "send", RECEIVER, "12.5")).isEqualTo(2);

        assertThat(shell.err().lines())
                .containsExactly(
                        "to      " + RECEIVER,
                        "amount  12.50000000",
                        "fee     0.01998001",
                        "change  7.48001999",
                        "left    107.48001999",
                        "Send it? [y/N] time-cli: nothing was sent");
        assertThat(shell.out()).isEmpty();
        assertThat(shell.node().calls()).doesNotContain(StubNode.SOCKET);
    }

    @Test
    void whoAgreesSends() {
        shell.typing("y\n", "send", RECEIVER, "12.5");

        assertThat(shell.node().calls()).contains(StubNode.SOCKET);
    }

    @Test
    void programsAreNotAsked() {
        shell.run("send", RECEIVER, "12.5");

        assertThat(shell.node().calls()).contains(StubNode.SOCKET);
        assertThat(shell.err()).doesNotContain("[y/N]", "change");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--output=json"})
    void whoSaysSoIsNotAsked(String option) {
        shell.typing("", "send", RECEIVER, "12.5", option);

        assertThat(shell.node().calls()).contains(StubNode.SOCKET);
    }

    @Test
    void aFeeAboveTheMostIsRefused() {
        assertThat(shell.run("send", RECEIVER, "12.5", "--max-fee", "0.01998000")).isEqualTo(2);
        assertThat(shell.err())
                .contains("the fee would be 0.01998001 TIME, and --max-fee allows 0.01998;");
        assertThat(shell.node().calls()).doesNotContain(StubNode.SOCKET);

        shell.run("send", RECEIVER, "12.5", "--max-fee", "0.01998001");

        assertThat(shell.node().calls()).contains(StubNode.SOCKET);
    }

    @Test
    void aDryRunTellsTheCostAndChangesNothing() throws IOException {
        byte[] before = Files.readAllBytes(shell.wallet());

        assertThat(shell.run("send", RECEIVER, "all", "--dry-run", "-o", "json")).isZero();

        assertThat(shell.out())
                .isEqualToIgnoringWhitespace(
                        """
                        {"to": "%s", "amount": 119.88011989, "fee": 0.11988011, "change": 0.0, "left": 0.0}
                        """
                                .formatted(RECEIVER));
        assertThat(shell.node().calls()).doesNotContain(StubNode.SOCKET);
        assertThat(Files.readAllBytes(shell.wallet())).isEqualTo(before);
    }

    @Test
    void changeIsFreeByTheSecondRules() {
        shell.node().answer("getrules", "{\"inForce\":2}");

        assertThat(shell.run("send", RECEIVER, "12.5", "--dry-run")).isZero();

        assertThat(shell.out()).contains("fee     0.01250000", "change  7.48750000");
    }
}
