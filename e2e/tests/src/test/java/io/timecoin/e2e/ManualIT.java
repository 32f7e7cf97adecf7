package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.timecoin.docs.PageCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * One reader types the README and the pages on the wallet, on payments and on joining, all in one home. Each test also
 * passes alone.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
class ManualIT {
    private static final String SOMEBODY = "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b";
    private static final String WALLET = "~/.local/share/time-cli/wallet";
    private static final String WALLET_PAGE = "docs/wallet.md";
    private static final String SHOP_PAGE = "docs/reference/shop.md";
    private static final String TXID = "\\b[0-9a-f]{64}\\b";

    private final ReaderShell shell;

    ManualIT(@TempDir Path folder) throws IOException {
        shell = new ReaderShell(folder);
    }

    @BeforeEach
    void haveANetworkAndNoWallet() {
        shell.succeed("./timenet up && rm -f " + WALLET);
    }

    @AfterAll
    void close() {
        shell.close();
    }

    @Test
    @Order(1)
    void theWalletPage() throws IOException {
        Tour page = new Tour(shell, WALLET_PAGE);
        String address = SOMEBODY;
        String txid = "";
        String phrase = "";
        shell.succeed("./time-node keys generate mine.pem && ./time-node keys generate other.pem");
        for (PageCommand written : page.commands().stream().filter(one -> !runsPython(one)).toList()) {
            String file = written.text().contains("import") ? "other.pem" : "mine.pem";
            PageCommand command =
                    written.with("ADDRESS", address)
                            .with("OTHER", SOMEBODY)
                            .with("TXID", txid)
                            .with("FILE", file)
                            .with("NAME", "mine");
            if (command.text().contains("wallet restore")) {
                restore(command, phrase);
                continue;
            }
            if (command.text().contains("change-passphrase")) {
                changePassphraseAndBack(command);
                continue;
            }
            if (command.text().contains("leave --name")) {
                awaitMasternode("mine", false);
                shell.succeed("./time-cli masternode join --key mine.pem --tier Free --name mine");
                awaitMasternode("mine", true);
            }
            String output = page.follow(command);
            if (command.text().contains("wallet create")) {
                address = find("TIME0\\w+", output);
                shell.succeed("./timenet faucet " + address + " 120000");
            } else if (command.text().contains("time-cli send")) {
                txid = find(TXID, output);
            } else if (command.text().contains("wallet words")) {
                phrase = output.substring(output.indexOf("1."));
                assertThat(phrase.lines()).hasSize(6);
            } else if (command.text().contains("masternode join")) {
                awaitMasternode("mine", true);
            }
        }
    }

    /** The rest of the page types the usual passphrase. */
    private void changePassphraseAndBack(PageCommand command) {
        String other = "another one of the reader\n";
        shell.type(command.text(), Map.of("New passphrase: ", other, "Repeat the passphrase: ", other)).succeeded();
        assertThat(shell.type("./time-cli wallet words").exitCode()).as("with the old passphrase").isNotZero();
        shell.type(command.text(), Map.of("Passphrase: ", other)).succeeded();
    }

    /** Pastes the numbered rows, and the empty line that the prompt asks for. */
    private void restore(PageCommand command, String phrase) {
        String first = find("TIME0\\w+", shell.succeed("./time-cli wallet addresses"));
        assertThat(shell.type(command.text()).output()).contains("exists already").doesNotContain("recovery phrase,");
        shell.succeed("rm " + WALLET);

        CommandResult restored = shell.type(command.text(), Map.of("an empty line:\r\n", phrase + "\n\n"));

        assertThat(restored.succeeded().output()).contains(first);
    }

    @Test
    @Order(2)
    void theShopSurvivesRestarts() throws IOException {
        String address = find("TIME0\\w+", shell.succeed("./time-cli wallet create"));
        Tour page = new Tour(shell, SHOP_PAGE);
        for (PageCommand command : page.commands()) {
            shell.type(command.text(), Map.of("wallet: ", ReaderShell.PASSPHRASE + "\n")).succeeded();
        }
        String text = Files.readString(Launcher.HOME.resolve(SHOP_PAGE));
        Files.writeString(shell.checkout().resolve("shop.sh"), code(SHOP_PAGE, "sh"));
        shell.succeed(". ./shop.sh && ./timenet faucet " + address + " 100");
        awaitDeposit(address + " 100");

        String customer = find("TIME0\\w+", shell.succeed("./time-cli wallet create -w customer"));
        shell.succeed("echo 'w-1 " + customer + " 12.5' > withdrawals && pay_withdrawals");
        String paid = shell.succeed("cat paid");
        // A crash after the payment was sent, and before it was recorded.
        assertThat(shell.succeed("rm paid && pay_withdrawals")).doesNotContain("Passphrase");
        assertThat(shell.succeed("cat paid")).isEqualTo(paid).startsWith("w-1 ");
        assertThat(shell.succeed("./time-cli get-balance " + customer)).startsWith("12.5");

        shell.succeed("./timenet faucet " + address + " 7");
        awaitDeposit(address + " 7");
        shell.succeed("reconcile_deposits");
        assertThat(shell.succeed("cat deposits dropped").lines()).as("each deposit once, and no change").hasSize(2);
        shell.type(find("(?<=`)\\S*time-cli send \\$[^`]+", text)).succeeded();
        shell.succeed("unset TIME_WALLET_PASSPHRASE");
    }

    private void awaitDeposit(String line) {
        Eventually.await("the deposit", () -> shell.succeed("credit_deposits && cat deposits").endsWith(line));
    }

    @Test
    @Order(3)
    void thePythonExamplePays() throws IOException {
        assumeTrue(shell.type("python3 -c 'import cryptography'").exitCode() == 0, "no python3-cryptography");
        String program = code(WALLET_PAGE, "python");
        assertThat(program.lines()).hasSizeLessThan(80);
        Files.writeString(shell.checkout().resolve("pay.py"), program);
        String payee = find("TIME0\\w+", shell.succeed("./time-cli wallet create"));
        Tour page = new Tour(shell, WALLET_PAGE);
        PageCommand command = page.commands().stream().filter(ManualIT::runsPython).findFirst().orElseThrow();

        String txid = find(TXID + "(?= is final)", page.follow(command.with(SOMEBODY, payee)));

        shell.succeed("./time-cli finality " + txid);
        assertThat(shell.succeed("./time-cli get-balance " + payee)).startsWith("12.5");
    }

    private static boolean runsPython(PageCommand command) {
        return command.text().startsWith("python3 ");
    }

    /** Returns the code in one language that a page prints. */
    private static String code(String page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Launcher.HOME.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    @Test
    @Order(4)
    void leavingAJoinedNetworkKeepsTheReadersOwn() throws IOException {
        Tour page = new Tour(shell, "docs/join.md");
        String joinString = find("time-join:\\S+", shell.succeed("./timenet status"));
        String nodeId = "";
        for (PageCommand written : page.commands()) {
            PageCommand command =
                    written.with("JOIN_STRING", joinString).with("NODE_ID…", nodeId).with("seed.example", "localhost");
            if (command.text().contains("--masternodes")) {
                nodeId = joinWithMasternodes(page, command);
                continue;
            }
            if (command.text().contains("down --data")) {
                assertThat(shell.type("./timenet down --data", Map.of("chain and keys? [y/N] ", "\n")).exitCode())
                        .isEqualTo(2);
            }
            String output = page.follow(command);
            if (command.text().contains("--advertise")) {
                assertThat(output).contains("localhost is not advertised yet");
            }
        }
        assertThat(shell.network("joined").exists()).isFalse();
        assertThat(shell.succeed("./timenet status")).contains("Running");
    }

    /** Returns the ID of a masternode that waits for its endorsement. */
    private String joinWithMasternodes(Tour page, PageCommand command) {
        shell.succeed("./timenet down --data -n joined && rm joined.yaml");
        String said = page.follow(command);
        shell.succeed(
                "./timenet faucet -n testnet %s %s"
                        .formatted(find("TIME0\\w+", said), find("(?<=, or )[\\d.]+", said)));
        return Eventually.find(
                "both standbys",
                () ->
                        Optional.of(shell.succeed("./timenet status -n testnet"))
                                .filter(status ->
                                        Pattern.compile("(?m)^ *node id: ").matcher(status).results().count() == 2)
                                .map(status -> find("(?<=node id: )" + TXID, status)));
    }

    @Test
    @Order(5)
    void theReadmeUpgradesSixMasternodes() throws IOException {
        shell.succeed("./timenet down --data -n testnet");

        new Tour(shell, "README.md").followThrough("./timenet down");

        assertThat(shell.succeed("./timenet ls")).doesNotContain("mixed-tiers");
    }

    private void awaitMasternode(String name, boolean isListed) {
        Eventually.await(
                "the masternode list to change",
                () -> shell.succeed("./time-cli masternode-list").contains(name) == isListed);
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in: " + text))
                .group();
    }
}
