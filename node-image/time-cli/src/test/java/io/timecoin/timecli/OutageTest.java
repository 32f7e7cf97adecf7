package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.wallet.WalletFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wallet's commands while voters are down, and while its own node restarts. */
class OutageTest {
    private static final String RECEIVER = WithStubNode.LEGACY_ADDRESS;
    private static final String JUST_CONNECTED = "only just connected";

    private final Path folder;
    private final WalletShell shell;

    OutageTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        shell = new WalletShell(folder);
        shell.node().answer("listunspent", StubNode.coins(shell.address(), 3));
        shell.node().acceptAs("final");
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void nothingIsSignedWithoutAQuorum() throws Exception {
        shell.node().status(status(2, 60));
        byte[] before = Files.readAllBytes(shell.wallet());

        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isEqualTo(3);

        assertThat(shell.err()).contains("2 of 4 voters are live, and a payment needs 3");
        assertThat(shell.node().submitted()).isEmpty();
        assertThat(shell.wallet()).hasBinaryContent(before);
    }

    @Test
    void aPaymentIsMadeWhenTheQuorumReturns() {
        AtomicInteger polls = new AtomicInteger();
        shell.node().status(() -> status(polls.incrementAndGet() < 3 ? 2 : 3, 60));

        assertThat(shell.run("send", RECEIVER, "1")).isZero();

        assertThat(shell.err()).contains("before signing").doesNotContain(JUST_CONNECTED);
    }

    @Test
    void votersThatHaveJustReturnedGetTimeToResendUnlessTheQuorumDoesNotNeedThem() {
        shell.node().status(status(4, 7.9));
        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isZero();
        assertThat(shell.err()).doesNotContain(JUST_CONNECTED);

        shell.node().status(status(3, 7.9));
        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isZero();
        assertThat(shell.err()).contains(JUST_CONNECTED);
    }

    @Test
    void aPaymentThatANodeHoldsOrThatNoNodeCanCheckIsForgottenOnlyByForce() {
        shell.node().acceptAs("pending");
        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isEqualTo(4);
        String txid = shell.out().strip();

        assertThat(shell.run("wallet", "forget", txid)).isEqualTo(1);
        assertThat(shell.err()).contains("the node holds it", "--force");
        shell.node().close();
        assertThat(shell.run("wallet", "forget", txid)).isEqualTo(3);
        assertThat(shell.err()).contains("no node can say", "--force");

        assertThat(shell.run("wallet", "forget", txid, "--force")).isZero();
    }

    @Test
    void aPaymentOutlastsANewCookie() {
        shell.node()
                .answerWith(
                        "sendrawtransaction",
                        _ -> {
                            restartWith("a new secret");
                            return "\"%064x\"".formatted(0);
                        });

        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isZero();
    }

    @Test
    void anOldCopyCountsCoinsFarPastItsAddressesAndSaysWhenItsNodeMayBeCutOff() throws Exception {
        try (WalletFile file = shell.open()) {
            shell.node()
                    .answer("listunspent", StubNode.coins(file.wallet().addresses(50, 51).getFirst().toString(), 3));
        }

        shell.node().status(status(2, 60));

        assertThat(shell.run("wallet", "balance", "--gap", "60", "-o", "json")).isZero();

        assertThat(shell.out()).contains("\"balance\" : 3.0", "\"complete\" : false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pending", "resend"})
    void anOldCopyLooksForHeldCoinsFarPastItsAddresses(String command) throws Exception {
        try (WalletFile file = shell.open()) {
            shell.node()
                    .answer("listunspent", StubNode.coins(file.wallet().addresses(50, 51).getFirst().toString(), 3));
        }

        assertThat(shell.run("wallet", command)).isZero();

        assertThat(shell.err()).contains("added 50 addresses");
    }

    private void restartWith(String secret) {
        try {
            shell.node().changeSecret(secret);
            Files.writeString(folder.resolve("cookie"), secret);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The status of the first of four voters. The last live one connected this many seconds ago. */
    private static String status(int live, double newest) {
        String voters =
                IntStream.range(0, 4)
                        .mapToObj(i -> "{\"nodeId\":\"v%d\",\"name\":\"v%d\",\"live\":%b}".formatted(i, i, i < live))
                        .collect(Collectors.joining(","));
        String peers =
                IntStream.range(1, live)
                        .mapToObj(i ->
                                "{\"nodeId\":\"v%d\",\"connectedSeconds\":%s}"
                                        .formatted(i, i == live - 1 ? newest : 3600.0))
                        .collect(Collectors.joining(","));
        return "{\"synced\":true,\"nodeId\":\"v0\",\"seats\":{\"voters\":[%s]},\"peers\":[%s]}"
                .formatted(voters, peers);
    }
}
