package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wallet does not trust the chain of a node that is behind, isolated or on an abandoned fork. */
class UnsyncedNodeTest {
    private static final String RECEIVER = "TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm";
    private static final String SYNCING = status(false, "has not caught up with its peers");

    private final WalletShell shell;

    UnsyncedNodeTest(@TempDir Path folder) throws IOException {
        shell = new WalletShell(folder);
        shell.node()
                .answer(
                        "listunspent",
                        "[{\"txid\":\"%064x\",\"vout\":0,\"amount\":20,\"address\":\"%s\"}]"
                                .formatted(1, shell.address()));
        shell.node().acceptAs("final");
    }

    @AfterEach
    void close() {
        shell.close();
    }

    @Test
    void aBalanceSaysThatItMayBeIncomplete() {
        shell.node().status(SYNCING);

        assertThat(shell.run("wallet", "balance", "--gap=20", "-o", "json")).isZero();

        assertThat(shell.out()).contains("\"complete\" : false");
        assertThat(shell.err()).contains("the node is not synced");
    }

    @Test
    void aPaymentWaitsForTheSync() {
        shell.node().status(SYNCING);
        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isEqualTo(3);
        assertThat(shell.node().submitted()).isEmpty();

        AtomicInteger polls = new AtomicInteger();
        shell.node().status(() -> polls.incrementAndGet() < 3 ? SYNCING : StubNode.SYNCED);

        assertThat(shell.run("send", RECEIVER, "1")).isZero();
        assertThat(polls).as("three for the sync, and two for the quorum").hasValue(5);
    }

    @Test
    void aNodeOnADroppedBranchListsNoDeposits() {
        shell.node().status(status(false, "is on a dropped branch: its chain conflicts with that of its voters"));

        assertThat(shell.run("wallet", "deposits")).isEqualTo(3);

        assertThat(shell.err()).contains("dropped branch");
    }

    @Test
    void laggingBlockTimesAreNamedOnlyByASyncedNode() {
        String head = "{\"synced\":%b,\"readiness\":{\"ready\":true},\"chain\":{\"headTime\":\"%s\"}}";
        String warning = "block times lag: the newest block is dated 2020-01-03T18:00:00Z";

        shell.node().status(head.formatted(true, Instant.now()));
        assertThat(shell.run("wallet", "balance", "--gap=20")).isZero();
        assertThat(shell.err()).doesNotContain("block times lag");
        shell.node().status(head.formatted(false, "2020-01-03T18:00:00Z"));
        assertThat(shell.run("wallet", "balance", "--gap=20")).isZero();
        assertThat(shell.err()).doesNotContain("block times lag");

        shell.node().status(head.formatted(true, "2020-01-03T18:00:00Z"));
        assertThat(shell.run("wallet", "balance", "--gap=20", "-o", "json")).isZero();
        assertThat(shell.out()).contains("\"complete\" : true");
        assertThat(shell.err()).containsOnlyOnce(warning);
        assertThat(shell.run("send", RECEIVER, "1")).isZero();
        assertThat(shell.err()).contains(warning);
    }

    @Test
    void aScanRefusesANodeWithoutPeers() {
        shell.node().status(status(true, "is connected with 0 other masternodes"));

        assertThat(shell.run("wallet", "rescan")).isEqualTo(3);

        assertThat(shell.err()).contains("no peers");
    }

    @Test
    void aPendingPaymentWhoseCoinsAreGoneIsForgottenOnlyByForce() {
        shell.node().acceptAs("pending");
        assertThat(shell.run("send", RECEIVER, "1", "--timeout", "0")).isEqualTo(4);
        String txid = shell.out().strip();
        shell.node().answer("listunspent", "[]");

        assertThat(shell.run("wallet", "forget", txid)).isEqualTo(1);
        assertThat(shell.err()).contains("a retry would pay twice");
        assertThat(shell.run("wallet", "forget", txid, "--force")).isZero();
    }

    private static String status(boolean synced, String reason) {
        return "{\"synced\":%b,\"readiness\":{\"ready\":false,\"reason\":\"%s\"}}".formatted(synced, reason);
    }
}
