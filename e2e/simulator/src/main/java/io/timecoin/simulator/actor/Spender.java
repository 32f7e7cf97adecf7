package io.timecoin.simulator.actor;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Simulates a coin owner who pays periodically, and may send conflicting spends to two masternodes. */
public final class Spender {
    private static final String NAME = "spender";
    private static final int COINS = 60;
    private static final long COIN = 1_000_000_000;
    private static final Duration PAUSE = Duration.ofMillis(150);

    private static final Duration RESUBMIT_INTERVAL = Duration.ofSeconds(1);

    /** Time for a payment to become final without faults. */
    private static final Duration CERTIFIED_AFTER = Duration.ofMillis(500);

    private final VirtualNetwork network;
    private final Random random;
    private final StubWallet wallet;
    private final boolean cheats;
    private final List<Utxo> coins = new ArrayList<>();
    private final Map<Hash, Transaction> transactions = new TreeMap<>();
    private boolean spending;

    /** Creates a spender, which double-spends some coins if {@code cheats} is set. */
    public Spender(VirtualNetwork network, Random random, boolean cheats) {
        this.network = network;
        this.random = random;
        this.cheats = cheats;
        this.wallet = new StubWallet(network, NAME);
        coins.addAll(wallet.genesisCoins(COIN));
    }

    /** Returns a spender's genesis allocations. */
    public static List<Genesis.Allocation> allocations() {
        return allocations(COINS);
    }

    /** Returns allocations for this many coins. */
    public static List<Genesis.Allocation> allocations(int coins) {
        return StubWallet.allocations(NAME, coins, COIN);
    }

    /** Starts spending, until {@link #stop} or until no coin is left. */
    public void start() {
        spending = true;
        next();
    }

    /** Signs a spend of each remaining coin, without submitting any. */
    public List<Transaction> signAll() {
        return coins.stream().map(this::payment).toList();
    }

    /** Signs a spend of one remaining coin, without submitting it. */
    public Transaction pay() {
        return payment(coins.removeLast());
    }

    /** Signs a spend of the payment's first output, without submitting it. */
    Transaction payAfter(Transaction parent) {
        return payment(Utxo.createdBy(parent).getFirst());
    }

    /** Returns a variant of the payment that nodes reject because it pays no fee. */
    Transaction withoutFee(Transaction payment) {
        TxOutput all = new TxOutput(COIN, payment.outputs().getFirst().scriptPubkey());
        return wallet.sign(payment.inputs(), List.of(all));
    }

    /** Resubmits the transaction every second until done, because crashed nodes lose their mempool. */
    void resubmitUntil(Transaction transaction, BooleanSupplier done) {
        if (!done.getAsBoolean()) {
            submit(transaction);
            network.after(RESUBMIT_INTERVAL, () -> resubmitUntil(transaction, done));
        }
    }

    void resubmitUntilInBlock(Transaction transaction) {
        resubmitUntil(transaction, () -> isInBlock(transaction));
    }

    /**
     * Resubmits the payment until it has a certificate or is in a block, which may be a closing one; a timeout is a
     * violation.
     */
    void requireFinal(Transaction payment, Duration limit, String sentence) {
        BooleanSupplier isFinal = () -> isFinal(payment) || isInBlock(payment);
        resubmitUntil(payment, isFinal);
        network.await(limit, isFinal, sentence);
    }

    /** Whether a running node has the payment's certificate. */
    public boolean isFinal(Transaction payment) {
        return network.up().stream().anyMatch(node -> node.disk().certified().contains(payment.txid()));
    }

    boolean isInBlock(Transaction transaction) {
        return network.highest().disk().transactions().contains(transaction.txid());
    }

    public void stop() {
        spending = false;
    }

    /** Returns every submitted txid, including those that can never become final. */
    public Set<Hash> txids() {
        return transactions.keySet();
    }

    /** Returns a submitted transaction. */
    public Transaction transaction(Hash txid) {
        return Optional.ofNullable(transactions.get(txid)).orElseThrow();
    }

    private void next() {
        if (spending && !coins.isEmpty()) {
            spend(coins.remove(random.nextInt(coins.size())));
            network.after(PAUSE, this::next);
        }
    }

    /** Spends up to this many of the remaining coins at once. */
    public void burst(int payments) {
        for (int i = 0; i < payments && !coins.isEmpty(); i++) {
            spend(coins.removeLast());
        }
    }

    /**
     * Signs two spends of a remaining coin, and submits one to these nodes and the other to the rest, before any can
     * gossip.
     *
     * @return both txids, or none if no coin is left
     */
    public List<Hash> split(Set<VirtualNode> misled) {
        if (coins.isEmpty()) {
            return List.of();
        }
        Utxo coin = coins.removeLast();
        List<Transaction> conflicts = List.of(payment(coin), payment(coin));
        conflicts.forEach(conflicting -> transactions.put(conflicting.txid(), conflicting));
        for (VirtualNode node : network.up()) {
            node.submit(conflicts.get(misled.contains(node) ? 1 : 0));
        }
        return conflicts.stream().map(Transaction::txid).toList();
    }

    private void spend(Utxo coin) {
        Transaction first = payment(coin);
        boolean twice = cheats && random.nextInt(3) == 0;
        submit(first);
        submit(twice ? payment(coin) : first);
        if (!twice) {
            child(first);
        }
    }

    /** Sometimes spends a payment's output before it is in a block, once it has had time to become final. */
    private void child(Transaction parent) {
        Utxo change = Utxo.createdBy(parent).getFirst();
        if (change.value() > COIN / 8 && random.nextInt(3) == 0) {
            network.after(CERTIFIED_AFTER, () -> submit(payment(change)));
        }
    }

    /** Submits the transaction to a random running node, and records it like the spender's own. */
    public void submit(Transaction transaction) {
        transactions.put(transaction.txid(), transaction);
        List<VirtualNode> up = network.up();
        if (!up.isEmpty()) {
            up.get(random.nextInt(up.size())).submit(transaction);
        }
    }

    /** The same, to each of these nodes that is running. */
    void submit(Transaction transaction, List<VirtualNode> nodes) {
        transactions.put(transaction.txid(), transaction);
        nodes.forEach(node -> node.submit(transaction));
    }

    private Transaction payment(Utxo coin) {
        long rest = coin.value() - coin.value() / 500 - 200_000;
        Bytes script = wallet.script();
        return wallet.sign(
                List.of(new TxInput(coin.outpoint(), Bytes.EMPTY, random.nextInt())),
                List.of(new TxOutput(rest / 2, script), new TxOutput(rest - rest / 2, script)));
    }
}
