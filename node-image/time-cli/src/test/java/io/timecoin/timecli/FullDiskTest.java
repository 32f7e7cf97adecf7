package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that cannot write its output fails, but still reports what it did. */
class FullDiskTest {
    private static final String RECEIVER = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";
    private static final String LOST = "time-cli: cannot write to standard output: No space left on device";

    private final WalletShell shell;

    FullDiskTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aLostRecoveryPhraseFailsAndStaysOutOfTheErrorMessage() throws Exception {
        assertThat(shell.offline("wallet", "words")).isZero();
        String phrase = shell.out().strip();
        shell.fillDiskOfOut();

        assertThat(shell.offline("wallet", "words")).isEqualTo(6);
        assertThat(shell.err()).contains(LOST).doesNotContain(phrase);
    }

    @Test
    void aPaymentIsReportedAsSentAndItsIdStillPaysOnce() {
        shell.node()
                .answer(
                        "listunspent",
                        """
                        [{"txid":"%064x","vout":0,"amount":20,"spendable":true,"address":"%s"}]
                        """
                                .formatted(1, shell.address()));
        shell.node().acceptAs("final");
        shell.fillDiskOfOut();

        assertThat(shell.run("send", RECEIVER, "12.5", "--id", "w-1")).isEqualTo(6);
        String reported = shell.err();
        shell.freeDisk();

        assertThat(shell.run("send", RECEIVER, "12.5", "--id", "w-1")).isZero();
        assertThat(shell.err()).contains("signed by an earlier command");
        assertThat(reported).contains(LOST, "do not pay again", shell.out().strip() + "  final");
    }

    @Test
    void aNewAddressIsReportedAsAdded() {
        shell.fillDiskOfOut();

        assertThat(shell.run("wallet", "new-address")).isEqualTo(6);
        assertThat(shell.err()).contains(LOST, "the addresses were added");
    }

    @Test
    void aNewWalletIsReportedAsCreated() throws IOException {
        Files.delete(shell.wallet());
        shell.fillDiskOfOut();

        assertThat(shell.run("wallet", "create")).isEqualTo(6);
        assertThat(shell.err()).contains(LOST, "the wallet was created");
        assertThat(shell.wallet()).exists();
    }

    @Test
    void creatingAWalletFailsIfItsRecoveryPhraseCannotBeShown() throws IOException {
        Files.delete(shell.wallet());
        shell.fillDiskOfErr();

        assertThat(shell.run("wallet", "create")).isEqualTo(6);
    }
}
