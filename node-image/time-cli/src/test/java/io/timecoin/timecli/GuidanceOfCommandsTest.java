package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.HelpPage;
import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.PseudoTerminal;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code time-cli} tells a user who needs help, mistypes, pastes a hint or interrupts it. */
class GuidanceOfCommandsTest {
    private static final String OTHER = WithStubNode.LEGACY_ADDRESS;

    private final Path folder;
    private final WalletShell shell;

    GuidanceOfCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        shell = new WalletShell(folder);
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 3));
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void theHelpFitsAScreenAndNamesOnlyCommandsThatExist() {
        assertThat(shell.alone("--help")).isZero();

        assertThat(shell.out().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        for (HelpPage.Task task : TimeCliCommand.HELP.tasks()) {
            for (String command : task.commands()) {
                assertThat(shell.alone((command + " --help").split(" ", -1))).isZero();
                assertThat(shell.out()).startsWith("Usage: time-cli " + command);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "balance, wallet balance",
        "wallet send, send",
        "getbalance, get-balance",
        "getnewaddress, wallet new-address"
    })
    void aWrongCommandGetsThreeLinesWithTheRightOne(String typed, String meant) {
        assertThat(shell.alone(typed.split(" ", -1))).isEqualTo(2);

        assertThat(shell.err().lines()).hasSize(3).contains("did you mean: time-cli " + meant);
    }

    @Test
    void aHintWorksOnTheSameWalletAndNodeWhenItIsPasted() {
        shell.node().acceptAs("pending");
        assertThat(shell.run("send", OTHER, "1", "--timeout", "0")).isEqualTo(4);
        List<String> hint = PrintedCommand.in(shell.err().lines().toList().getLast()).getLast().words();
        shell.node().acceptAs("final");

        assertThat(shell.alone(hint.stream().skip(1).toArray(String[]::new))).as("%s", hint).isZero();

        assertThat(shell.out().strip()).isEqualTo(shell.node().submitted().getFirst().txid() + "  final");
    }

    @Test
    void aBalanceSaysAtATerminalWhoseItIs() {
        shell.node().answer("getbalance", "7");
        List<String> node = List.of("get-balance", "--rpc-url", shell.node().url(), "--rpc-cookie", folder + "/cookie");

        shell.execute(Optional.of(""), node);
        assertThat(shell.err()).contains("the node's own address", "time-cli wallet balance --rpc-url");
        shell.execute(Optional.empty(), node);
        assertThat(shell.out() + shell.err()).isEqualToIgnoringNewLines("7");

        shell.typing("", "wallet", "balance");
        assertThat(shell.out()).startsWith("wallet     " + shell.wallet());
        shell.run("wallet", "balance");
        assertThat(shell.out()).startsWith("balance    3.00000000");
    }

    @Test
    void aMissingWalletIsReportedBeforeThePassphraseIsAsked() {
        shell.execute(Optional.of(""), List.of("wallet", "balance", "-w", folder + "/no wallet"));

        assertThat(shell.err())
                .contains("create one with time-cli wallet create -w '" + folder + "/no wallet'")
                .doesNotContain("Passphrase");
    }

    @Test
    void aHintKeepsAWalletInSharedMemory() {
        String wallet = "/dev/shm/" + folder.getFileName() + "/wallet";

        shell.execute(Optional.of(""), List.of("wallet", "balance", "-w", wallet));

        assertThat(shell.err()).contains("time-cli wallet create -w " + wallet);
    }

    @Test
    void aFolderOfKeysIsImportedWhole() throws IOException {
        Path keys = Files.createDirectory(folder.resolve("keys"));
        assertThat(shell.offline("wallet", "import", keys.toString())).isEqualTo(3);
        for (int i = 1; i <= 2; i++) {
            Files.writeString(keys.resolve(i + ".pem"), PrivateKeyText.format(Bytes.fromHex("%064x".formatted(i))));
        }

        assertThat(shell.offline("wallet", "import", keys.toString())).isZero();

        assertThat(shell.out().lines()).hasSize(2);
        assertThat(shell.err()).contains("imported 2 keys");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "label " + OTHER + " shop",
                "watch " + OTHER,
                "new-address --offline",
                "forget-ids --keep 1",
                "change-passphrase --new-passphrase-file FOLDER/new-passphrase"
            })
    void aChangeOfTheWalletNoLongerClaimsThatNothingWasChanged(String command) throws IOException {
        Files.writeString(folder.resolve("new-passphrase"), "another passphrase\n");
        assertThat(shell.offline(("wallet " + command.replace("FOLDER", folder.toString())).split(" ", -1))).isZero();

        assertThat(shell.interruptNotice()).startsWith("the change may have been saved; ");
    }

    @Test
    @Tag("slow")
    void ctrlCWhileAPaymentWaitsNamesItAndHowToCheck() throws Exception {
        shell.node().acceptAs("pending");
        PseudoTerminal.launcher(folder.resolve("time-cli"), TimeCli.class);
        String options =
                "-w wallet --passphrase-file passphrase --rpc-url " + shell.node().url() + " --rpc-cookie cookie";

        try (PseudoTerminal terminal =
                new PseudoTerminal(
                        folder,
                        "trap : INT; ./time-cli send "
                                + OTHER
                                + " 1 --yes --timeout 600 "
                                + options
                                + "; echo exit $?")) {
            terminal.answer("to become final: no quorum of masternodes has approved it yet", PseudoTerminal.CTRL_C);

            assertThat(terminal.finish())
                    .contains(
                            "\ntime-cli: interrupted: this does not cancel the payment, which may still become final as "
                                    + shell.node().submitted().getFirst().txid(),
                            "time-cli wallet resend " + options)
                    .endsWith("exit 130\n");
        }
        try (WalletFile file = shell.open()) {
            assertThat(file.wallet().pending()).hasSize(1);
        }
    }
}
