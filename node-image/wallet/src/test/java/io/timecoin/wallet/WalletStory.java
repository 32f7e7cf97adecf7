package io.timecoin.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an owner does with one wallet, drawn from a seed: pays and repeats IDs from several copies of the file, restores
 * it, forgets, resends and merges, while voters fail and commands are killed. One command runs at a time.
 */
final class WalletStory {
    static final String PAID_TWICE = "no ID is paid twice";
    static final String COIN_LOST = "no coin is lost";
    static final String WRONG_FIGURE = "no figure is silently wrong";

    private static final int STEPS = 70;
    private static final int GAP = 4;
    private static final int MAX_COPIES = 3;
    private static final Duration TIMEOUT = Duration.ofMillis(20);

    private interface Command {
        void run(WalletFile file, Account account) throws Exception;
    }

    private final Random random;
    private final Path folder;
    private final MemoryNode network = new MemoryNode(RuleSet.NEWEST);
    private final WalletNode node;
    private final List<Path> copies = new ArrayList<>();
    private final List<Address> handedOut = new ArrayList<>(MemoryNode.newWallet().addresses(0, 1));
    private final List<Coin> deposits = new ArrayList<>();
    private final List<Order> orders = new ArrayList<>();

    /** Every transaction that any copy has signed for an order. Orders share recipients and amounts. */
    private final Map<Order, Set<Hash>> signed = new HashMap<>();

    private boolean isOutage;
    private int files;

    /**
     * @param view gives the wallet its node, through which a test plants a defect
     */
    WalletStory(int seed, Path folder, Function<MemoryNode, WalletNode> view) throws IOException {
        this.random = new Random(seed * 7_919L);
        this.folder = Files.createDirectory(folder.resolve("seed-" + seed));
        this.node = view.apply(network);
    }

    void run() throws Exception {
        for (int i = 0; i < 4; i++) {
            deposits.add(network.mint(handedOut.getFirst(), 50 * MemoryNode.TIME));
        }
        restoreFromPhrase();
        for (int i = 0; i < STEPS; i++) {
            step();
            network.advance();
            checkMoney();
        }
        finish();
    }

    private void step() throws Exception {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> pay(newOrder());
            case 4, 5, 6, 7, 8 -> pay(orders.isEmpty() ? newOrder() : recent(orders));
            case 9 -> withFaults(WalletStory::resend);
            case 10 -> withFaults(this::forget);
            case 11 -> withFaults(random.nextBoolean() ? this::merge : this::forgetIds);
            case 12 -> receive();
            case 13 -> keep(Files.copy(pick(copies), nextFile()));
            case 14 -> restoreFromPhrase();
            case 15 -> with(pick(copies), this::checkFigures);
            case 16 -> network.sleep(Duration.ofSeconds(random.nextInt(30)));
            default -> changeOutage();
        }
    }

    /** The quorum is lost just after a payment was signed. When it returns, the owner is quick to go on. */
    private void changeOutage() throws Exception {
        isOutage = !isOutage;
        if (isOutage) {
            network.sleep(Duration.ofSeconds(10));
            network.quorum(false);
            pay(newOrder());
            network.advance();
            network.beginOutage();
            return;
        }
        if (random.nextInt(3) == 0) {
            network.expire();
        }
        network.endOutage();
        pay(random.nextBoolean() ? newOrder() : recent(orders));
    }

    private Order newOrder() {
        List<Recipient> recipients = Stream.generate(this::recipient).limit(random.nextInt(4) == 0 ? 3 : 1).toList();
        orders.add(Order.pay(Optional.of("w-" + orders.size()), recipients));
        return orders.getLast();
    }

    private Recipient recipient() {
        return new Recipient(MemoryNode.outsider(random.nextInt(2)), random.nextInt(1, 3) * MemoryNode.TIME);
    }

    private void pay(Order order) throws Exception {
        withFaults((file, account) -> send(order, file, account));
    }

    /** Makes the calls of {@code time-cli send}. */
    private void send(Order order, WalletFile file, Account account) throws Exception {
        account.beforeSending(signedFor(order)::addAll);
        if (order.id().flatMap(file.wallet()::order).isEmpty()) {
            account.awaitQuorum(TIMEOUT);
        }
        account.outbox().settle();
        Account.Receipt receipt = account.send(account.prepare(order), TIMEOUT);
        if (receipt.outcomes().values().stream().allMatch(SpendOutcome.Final.class::isInstance)) {
            assertThat(finalsOf(order)).as(WRONG_FIGURE).containsAll(receipt.order().txids()).isNotEmpty();
        }
    }

    private static void resend(WalletFile file, Account account) throws Exception {
        account.outbox().settle();
        account.resend(TIMEOUT);
    }

    private void forget(WalletFile file, Account account) throws Exception {
        for (PendingSpend spend : file.wallet().pending()) {
            account.outbox().forget(spend);
        }
    }

    private void forgetIds(WalletFile file, Account account) throws IOException {
        file.update(wallet -> wallet.withNewestIds(random.nextInt(2)));
    }

    private void merge(WalletFile file, Account account) throws Exception {
        account.outbox().settle();
        account.merge(
                Optional.empty(),
                TIMEOUT,
                (draft, _) ->
                        account.send(draft, TIMEOUT).entrySet().stream()
                                .filter(sent -> sent.getValue() instanceof SpendOutcome.Final)
                                .map(Map.Entry::getKey)
                                .findFirst());
    }

    /** A customer pays a new address, which only one copy has handed out. */
    private void receive() throws Exception {
        int count = handedOut.size() + random.nextInt(GAP) + 1;
        with(
                pick(copies),
                (file, _) ->
                        handedOut.addAll(
                                file.update(wallet -> wallet.withDerived(count)).addresses(handedOut.size(), count)));
        deposits.add(network.mint(handedOut.getLast(), random.nextInt(5, 100) * MemoryNode.TIME));
    }

    private void restoreFromPhrase() throws Exception {
        Wallet restored = MemoryNode.newWallet().withReconciliation(ReconciliationMark.NONE.restored());
        Path path = nextFile();
        WalletFile.create(path, restored, MemoryNode.PASSPHRASE, MemoryNode.CHEAP).close();
        keep(path);
    }

    private Path nextFile() {
        return folder.resolve("wallet-" + files++);
    }

    /** A copy that makes room is lost with all that only it knew. */
    private void keep(Path copy) {
        if (copies.size() == MAX_COPIES) {
            copies.remove(pick(copies));
        }
        copies.add(copy);
    }

    private void withFaults(Command command) throws Exception {
        List<MemoryNode.Fault> faults = List.of(MemoryNode.Fault.values());
        network.fail(() -> random.nextInt(10) == 0 ? pick(faults) : MemoryNode.Fault.NONE);
        try {
            with(pick(copies), command);
        } catch (MemoryNode.Crash | NodeException _) {
            // The next command finds the file as this one has left it.
        } catch (WalletException refusal) {
            assertThat(refusal.reason())
                    .as(refusal.getMessage())
                    .isIn(
                            WalletException.Reason.UNCONFIRMED,
                            WalletException.Reason.IN_USE,
                            WalletException.Reason.INSUFFICIENT_FUNDS);
        }
        network.fail(() -> MemoryNode.Fault.NONE);
    }

    private void with(Path copy, Command command) throws Exception {
        try (WalletFile file = WalletFile.open(copy, MemoryNode.PASSPHRASE)) {
            int used = new AddressScan(node, _ -> {}).count(file.wallet(), GAP);
            file.learn(wallet -> wallet.withDerived(used));
            command.run(file, new Account(file, node, network, _ -> {}));
        }
    }

    private Set<Hash> signedFor(Order order) {
        return signed.computeIfAbsent(order, _ -> new HashSet<>());
    }

    private List<Hash> finalsOf(Order order) {
        return signedFor(order).stream().filter(network.finals()::contains).toList();
    }

    private void checkMoney() {
        orders.forEach(order -> assertThat(finalsOf(order)).as(PAID_TWICE).hasSizeLessThan(2));
        assertThat(network.split()).as(COIN_LOST).isEmpty();
    }

    private void checkFigures(WalletFile file, Account account) throws Exception {
        assertThat(account.balances().total()).as(WRONG_FIGURE).isEqualTo(network.unspent(handedOut));
        assertThat(
                        new DepositFeed(network)
                                .ofWallet(file, new AddressScan(node, _ -> {}), GAP, Optional.empty())
                                .deposits())
                .extracting(DepositFeed.Deposit::coin)
                .as(WRONG_FIGURE)
                .containsExactlyElementsOf(deposits);
    }

    /** After the faults, the recovery phrase alone frees every coin, and pays exactly what is still owed. */
    private void finish() throws Exception {
        network.endOutage();
        deposits.add(network.mint(handedOut.getFirst(), 1_000 * MemoryNode.TIME));
        restoreFromPhrase();
        with(
                copies.getLast(),
                (file, account) -> {
                    resend(file, account);
                    assertThat(account.balances().unspendable().entries()).as(COIN_LOST).isEmpty();
                    for (Order order : orders) {
                        send(order, file, account);
                    }
                });
        for (Path copy : copies) {
            with(copy, WalletStory::resend);
            with(copy, this::checkFigures);
        }
        checkMoney();
        assertThat(network.received(MemoryNode.outsider(0)) + network.received(MemoryNode.outsider(1)))
                .as(WRONG_FIGURE)
                .isEqualTo(orders.stream().mapToLong(order -> Recipient.total(order.recipients())).sum());
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private <T> T recent(List<T> list) {
        return random.nextBoolean() ? list.getLast() : pick(list);
    }
}
