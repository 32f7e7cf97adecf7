package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoinMergeTest {
    private static final long TIME = MemoryNode.TIME;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final MemoryNode node = new MemoryNode(RuleSet.NEWEST);
    private final List<String> notices = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();
    private final WalletFile file;
    private final Account account;
    private final Address first;
    private final Address second;

    CoinMergeTest(@TempDir Path folder) throws WalletException, IOException {
        file =
                WalletFile.create(
                        folder.resolve("wallet"),
                        MemoryNode.newWallet().withDerived(2),
                        MemoryNode.PASSPHRASE,
                        MemoryNode.CHEAP);
        account = new Account(file, node, node, progress::add, notices::add);
        first = account.addresses().getFirst();
        second = account.addresses().getLast();
    }

    @AfterEach
    void close() throws IOException {
        file.close();
    }

    @Test
    void eachAddressEndsWithOneCoinForTheFeeThatTheSimulationNames() throws Exception {
        mint(first, 1_100);
        mint(second, 3);
        Coin frozen = node.mint(second, TIME);
        node.freeze(frozen);
        CoinMerge.Tally simulated = account.mergeCost(Optional.empty());

        CoinMerge.Tally done = account.merge(Optional.empty(), PATIENCE, this::send);

        assertThat(done).isEqualTo(new CoinMerge.Tally(4, 1_101, 4 * Fees.MINIMUM)).isEqualTo(simulated);
        assertThat(account.holdings().coins(Holdings.State.SPENDABLE))
                .extracting(Coin::value)
                .containsExactlyInAnyOrder(1_100 * TIME - 3 * Fees.MINIMUM, 3 * TIME - Fees.MINIMUM);
        assertThat(account.merge(Optional.empty(), PATIENCE, this::send).transactions()).isZero();
    }

    @Test
    void aTargetIsChargedOnlyForTheCoinsOfOtherAddresses() throws Exception {
        mint(first, 100);
        mint(second, 10);

        assertThat(account.merge(Optional.of(first), PATIENCE, this::send).fee())
                .isEqualTo(Math.ceilDiv(10 * TIME, 1_001));
        assertThat(node.outputs(account.addresses()))
                .extracting(output -> output.coin().owner())
                .containsExactly(first);
        assertThatThrownBy(() -> account.merge(Optional.of(MemoryNode.outsider(1)), PATIENCE, this::send))
                .hasMessageContaining("not an address of this wallet");
    }

    @Test
    void aMergeThatCrashedIsContinuedAndTheFileHoldsOneStepAtMost() throws Exception {
        mint(first, 1_001);
        account.beforeSending(_ -> node.fail(() -> MemoryNode.Fault.CRASH));
        assertThatThrownBy(() -> account.merge(Optional.empty(), PATIENCE, this::send))
                .isInstanceOf(MemoryNode.Crash.class);
        assertThat(file.wallet().pending()).hasSize(1);
        node.fail(() -> MemoryNode.Fault.NONE);
        node.advance();
        account.outbox().settle();
        account.beforeSending(_ -> assertThat(file.wallet().pending()).isEmpty());

        account.merge(Optional.empty(), PATIENCE, this::send);

        assertThat(node.outputs(account.addresses())).hasSize(1);
        assertThat(file.wallet()).isEqualTo(MemoryNode.newWallet().withDerived(2));
    }

    @Test
    void whileBlocksAreCrowdedEachStepPaysForItsSizeAndOneNoticeSaysSo() throws Exception {
        mint(first, 20);
        mint(second, 20);
        node.crowdBlocks();
        Instant start = node.now();

        assertThat(account.merge(Optional.empty(), PATIENCE, this::send).fee())
                .isBetween(Fees.forSize(40 * 144), Fees.forSize(42 * 144));
        assertThat(notices).hasSize(1);
        assertThat(node.now())
                .as("the virtual clock")
                .isBetween(start.plus(PATIENCE), start.plus(PATIENCE).plusSeconds(1));
    }

    @Test
    void aStepWaitsForBlocksThatAreCrowdedBrieflyAndPaysTheMinimum() throws Exception {
        mint(first, 20);
        node.crowdBlocksUntil(node.now().plus(PATIENCE.dividedBy(2)));

        assertThat(account.mergeCost(Optional.empty()).fee()).isEqualTo(Fees.MINIMUM);
        assertThat(account.merge(Optional.empty(), PATIENCE, this::send).fee()).isEqualTo(Fees.MINIMUM);
        assertThat(progress).anyMatch(line -> line.startsWith("waiting for space"));
    }

    @Test
    void aMissingQuorumIsReportedOnlyForAStepThatHasWaited() throws Exception {
        mint(first, 2);
        account.merge(Optional.empty(), PATIENCE, this::send);
        assertThat(progress).noneMatch(line -> line.contains("no quorum"));

        mint(first, 2);
        node.quorum(false);
        account.merge(
                Optional.empty(),
                PATIENCE,
                (draft, _) -> {
                    account.send(draft, Duration.ofSeconds(3));
                    return Optional.empty();
                });
        assertThat(progress).anyMatch(line -> line.contains("no quorum"));
    }

    @Test
    void coinsThatTheFeeWouldConsumeAreLeft() throws Exception {
        node.mint(first, Fees.MINIMUM);
        node.mint(first, Fees.MINIMUM - 1);

        assertThat(account.merge(Optional.empty(), PATIENCE, this::send).transactions()).isZero();
    }

    private void mint(Address owner, int coins) {
        IntStream.range(0, coins).forEach(_ -> node.mint(owner, TIME));
    }

    private Optional<Hash> send(PaymentPlan.Draft draft, CoinMerge.Tally before)
            throws WalletException, NodeException, InterruptedException, IOException {
        Map<Hash, SpendOutcome> outcome = account.send(draft, Duration.ofSeconds(1));
        assertThat(outcome.values()).as("after %s", before).containsExactly(new SpendOutcome.Final());
        return outcome.keySet().stream().findFirst();
    }
}
