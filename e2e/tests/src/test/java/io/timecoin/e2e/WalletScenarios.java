package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.operator.platform.SharedChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Masternode owners use their wallets on a real network. */
abstract class WalletScenarios {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SOMEBODY = "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b";

    private final Timenet timenet;

    WalletScenarios(Timenet timenet) {
        this.timenet = timenet;
    }

    @Test
    void anOwnerChangesAMasternodeAndGetsTheCollateralBackWithoutItsKey() throws IOException {
        Path key = Files.writeString(timenet.file("key.pem"), PrivateKeyText.format(Bytes.fromHex("07".repeat(32))));
        // Rewards would otherwise go to the wallet, and hide a wrong fee.
        String join = "masternode join --name mine --reward " + SOMEBODY + " --key " + key + " --tier ";

        faucet(owner("wallet create"), "5000");
        Eventually.await(
                "free change and standbys",
                () -> json(timenet.cli("get-rules", "-o", "json")).path("inForce").asInt() >= 3);

        assertThat(json(owner(join + "Free -o json")).path("fee").decimalValue()).isEqualByComparingTo("0.001");
        CommandResult again =
                timenet.shell(
                        "./time-cli %sFree -w %s --passphrase-file %s"
                                .formatted(join, timenet.file("owner"), timenet.file("passphrase")));
        assertThat(again.exitCode()).as(again.output()).isEqualTo(2);

        owner(join + "Bronze");
        Eventually.await("the new tier", () -> timenet.cli("masternode-list").matches("(?s).*mine +1000 .*"));
        assertThat(json(owner("wallet balance -o json")).path("locked").decimalValue()).isEqualByComparingTo("1000");

        Files.delete(key);
        owner("masternode leave --name mine");
        assertThat(json(owner("wallet balance -o json")).path("spendable").decimalValue())
                .isEqualByComparingTo("4999.997");
        Eventually.await("the masternode to leave", () -> !timenet.cli("masternode-list").contains("mine"));
    }

    @Test
    void aGuestLeavesTheChainAndKeepsTheKeyOfItsCollateral(@TempDir Path own) {
        Timenet guest = new Timenet(own);
        try {
            String joined = guest.join(timenet.cli("get-join-line"), "Bronze").succeeded().output();
            faucet(find("TIME0\\w+", joined), "1001");
            Eventually.await("the guest's registration", () -> bronzeMasternodes() == 2);

            Eventually.await("the founder to see it", () -> SharedChain.of(timenet.status()).isShared());

            CommandResult refused = timenet.run("down", "--data");
            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(1);
            assertThat(refused.output()).contains("a chain needs 3 voters", "--force");
            assertThat(timenet.status().getSpec().deregistered()).isFalse();

            String left = guest.run("down", "--data").succeeded().output();

            assertThat(bronzeMasternodes()).isEqualTo(1);
            assertThat(guest.stateFolder()).doesNotExist();
            wallet("guest", "wallet create");
            wallet("guest", "wallet import " + find("(?<=kept in )[^;]+", left) + "/funding.pem");
            assertThat(json(wallet("guest", "wallet balance -o json")).path("spendable").doubleValue())
                    .isGreaterThan(1000);
        } finally {
            guest.down();
        }
    }

    /** The founder has bronze-0, and the guest joined-bronze-0. */
    private long bronzeMasternodes() {
        return timenet.cli("masternode-list").lines().filter(line -> line.contains("bronze-0")).count();
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group();
    }

    private void faucet(String address, String amount) {
        timenet.run("faucet", address, amount).succeeded();
    }

    /** Runs {@code time-cli} with the wallet of a masternode's owner. */
    private String owner(String arguments) {
        return wallet("owner", arguments);
    }

    private String wallet(String name, String arguments) {
        return timenet.cliWithWallet((arguments + " --wallet=" + timenet.file(name)).split(" "));
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
