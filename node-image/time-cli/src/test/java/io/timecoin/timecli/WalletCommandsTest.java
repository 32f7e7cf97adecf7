package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WalletCommandsTest extends WithStubNode {
    private static final String LEGACY =
            "0100000001000000"
                    + "01".repeat(32)
                    + "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c"
                    + "260000000000000054494d4530356e4e4e57644b6b65444b62445934725a46376b6547336d6850377677384477"
                    + "6d80da2c690000000000";

    WalletCommandsTest(@TempDir Path folder) throws IOException {
        super(folder);
    }

    @Test
    @Tag("slow")
    void walletIsMadeWithoutANodeAndShowsItsAddresses() {
        node.close();

        assertThat(wallet("create", "--genesis", file("genesis.json"))).isZero();
        String first = out().strip();
        assertThat(err()).contains("This recovery phrase restores all");
        assertThat(wallet("new-address")).isZero();
        assertThat(wallet("addresses")).isZero();

        assertThat(first).startsWith("TIME0");
        assertThat(out().lines().skip(2)).hasSize(2).first().isEqualTo(first);
    }

    @Test
    void keyOfTheOriginalNodeIsTakenIn() throws IOException {
        Files.write(folder.resolve("time-wallet.dat"), Bytes.fromHex(LEGACY).toArray());
        createWallet();

        assertThat(wallet("import", file("time-wallet.dat"))).isZero();

        assertThat(out()).contains(LEGACY_ADDRESS);
    }

    @Test
    void keyOfAnotherProgramIsTakenInHoweverItWasSaved() throws IOException {
        Bytes seed = Bytes.fromHex("01".repeat(32));
        Files.writeString(
                folder.resolve("key.pem"),
                "\uFEFF" + PrivateKeyText.format(seed).replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);
        createWallet();

        assertThat(wallet("import", file("key.pem"))).isZero();

        assertThat(out()).contains(LEGACY_ADDRESS);
    }

    @Test
    void wrongPassphraseIsBadInputAndChangesNothing() throws IOException {
        createWallet();
        byte[] before = Files.readAllBytes(folder.resolve("wallet"));

        int code =
                TimeCli.run(context, "wallet", "new-address", "-w", file("wallet"), "--passphrase-file", file("wrong"));

        assertThat(code).isEqualTo(2);
        assertThat(err()).contains("the passphrase is wrong");
        assertThat(Files.readAllBytes(folder.resolve("wallet"))).isEqualTo(before);
    }

    @Test
    void afterAChangeOfThePassphraseTheOldOneIsWrong() throws IOException {
        createWallet();
        Files.writeString(folder.resolve("new"), "battery staple\n");

        assertThat(wallet("change-passphrase", "--new-passphrase-file", file("new"))).isZero();

        assertThat(wallet("addresses")).isEqualTo(2);
        Files.writeString(folder.resolve("passphrase"), "battery staple\n");
        assertThat(wallet("addresses")).isZero();
    }

    @Test
    void oneFileMayHoldBothPassphrases() throws IOException {
        createWallet();
        Files.writeString(folder.resolve("passphrase"), "correct horse\nbattery staple\n");

        assertThat(wallet("change-passphrase", "--new-passphrase-file", file("./passphrase"))).isZero();

        assertThat(wallet("addresses")).isEqualTo(2);
        Files.writeString(folder.resolve("passphrase"), "battery staple\n");
        assertThat(wallet("addresses")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"passphrase", "copy"})
    void aChangeThatWouldKeepThePassphraseIsRefused(String source) throws IOException {
        createWallet();
        Files.writeString(folder.resolve("copy"), "correct horse\r\n");

        assertThat(wallet("change-passphrase", "--new-passphrase-file", file(source))).isEqualTo(2);

        assertThat(err()).contains("nothing was changed").doesNotContain("the passphrase was changed");
    }

    @Test
    void aRestoreDoesNotTakeTheRecoveryPhraseAsItsPassphrase() {
        assertThat(run("wallet", "restore", "-w", file("wallet"), "--passphrase-file", "/dev/stdin")).isEqualTo(2);

        assertThat(err()).contains("standard input carries the recovery phrase");
    }

    @Test
    void walletOfAnotherNetworkIsRefusedBeforeAnythingIsSigned() throws IOException {
        createWallet();
        Genesis other =
                new Genesis(
                        "other",
                        NetworkType.TESTNET,
                        2,
                        1,
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        GENESIS.members(),
                        List.of());
        node.answer("getgenesis", "{\"hash\":\"%s\",\"settings\":%s}".formatted(other.hash(), other.toJson()));

        assertThat(send(LEGACY_ADDRESS, "1")).isEqualTo(2);

        assertThat(err()).contains("this wallet belongs to the chain " + GENESIS.hash());
        assertThat(node.calls()).noneMatch(call -> call.startsWith("sendrawtransaction"));
    }

    @Test
    void whatIsNotThereCannotBeSent() throws IOException {
        createWallet();
        node.answer("listunspent", "[]");

        assertThat(send(LEGACY_ADDRESS, "1")).isEqualTo(2);

        assertThat(err()).contains("0 TIME in 0 coins can be spent now");
        assertThat(node.calls()).noneMatch(call -> call.startsWith("sendrawtransaction"));
    }

    @Test
    void whatIsFinalIsNotPending() throws Exception {
        createWallet();
        try (WalletFile wallet = WalletFile.open(folder.resolve("wallet"), "correct horse".toCharArray())) {
            wallet.update(content -> content.withPending(spend(1)).withPending(spend(2)));
        }
        String known = "{\"hex\":\"" + Bincode.encode(spend(1).transaction()).toHex() + "\",\"state\":\"%s\"}";
        node.answer("gettransaction", known.formatted("pending"));
        node.answer("gettransaction[\"" + spend(1).txid() + "\"]", known.formatted("final"));

        assertThat(wallet("pending", "--rpc-url", node.url(), "--rpc-cookie", file("cookie"))).isZero();

        assertThat(out()).contains(spend(2).txid().toHex()).doesNotContain(spend(1).txid().toHex());
    }

    @Test
    void pendingSpendsAreShownWithoutANodeToo() throws Exception {
        createWallet();
        try (WalletFile wallet = WalletFile.open(folder.resolve("wallet"), "correct horse".toCharArray())) {
            wallet.update(content -> content.withPending(spend(1)));
        }
        node.close();

        assertThat(wallet("pending", "--rpc-url", node.url(), "--rpc-cookie", file("cookie"))).isZero();

        assertThat(out()).contains(spend(1).txid().toHex());
        assertThat(err()).contains("the list may include payments that are already final");
    }

    private static PendingSpend spend(int vout) {
        TxOutput output = new TxOutput(5, Bytes.utf8(LEGACY_ADDRESS));
        TxInput input = new TxInput(new OutPoint(Hash.ZERO, vout), Bytes.EMPTY, 0);
        return new PendingSpend(new Transaction(1, List.of(input), List.of(output), 0, 7), 9);
    }

    private int send(String address, String amount) {
        List<String> arguments = new ArrayList<>(List.of("send", address, amount));
        arguments.addAll(List.of("-w", file("wallet"), "--passphrase-file", file("passphrase")));
        return run(arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$HOME/wallet", "${DATA}/wallet", "~/wallet", "wallet\r"})
    void noWalletIsCreatedAtAPathThatWasWrittenForAShell(String path) {
        assertThat(run("wallet", "create", "-w", file(path), "--passphrase-file", file("passphrase"))).isEqualTo(2);

        assertThat(err()).contains("the wallet's path");
        assertThat(folder.resolve(path)).doesNotExist();
    }
}
