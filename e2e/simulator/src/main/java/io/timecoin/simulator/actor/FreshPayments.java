package io.timecoin.simulator.actor;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Signs ordinary payments of coins that nobody else spends, so that no earlier lock stands in their way. */
public final class FreshPayments {
    private static final String NAME = "fresh payer";
    private static final int COINS = 40;
    private static final long COIN = 1_200_000_000;

    private final Spender spender;
    private final StubWallet wallet;
    private final Deque<Utxo> coins;

    /** Creates a payer that submits through the spender, which records every transaction. */
    public FreshPayments(VirtualNetwork network, Spender spender) {
        this.spender = spender;
        this.wallet = new StubWallet(network, NAME);
        this.coins = new ArrayDeque<>(wallet.genesisCoins(COIN));
    }

    public static List<Genesis.Allocation> allocations() {
        return StubWallet.allocations(NAME, COINS, COIN);
    }

    /** Returns how many more payments it can sign. */
    public int left() {
        return coins.size();
    }

    /** Signs a payment, and submits it to each of these nodes at once. */
    public Transaction submitTo(List<VirtualNode> nodes) {
        return submit(coins.remove(), 0, nodes);
    }

    /** The same, and submits a conflicting transaction to the other nodes before any can gossip. */
    public Transaction submitTo(List<VirtualNode> nodes, List<VirtualNode> misled) {
        submit(coins.element(), 1, misled);
        return submitTo(nodes);
    }

    private Transaction submit(Utxo coin, int sequence, List<VirtualNode> nodes) {
        Transaction payment =
                wallet.sign(
                        List.of(new TxInput(coin.outpoint(), Bytes.EMPTY, sequence)),
                        List.of(new TxOutput(COIN - Fees.least(COIN), wallet.script())));
        spender.submit(payment, nodes);
        return payment;
    }
}
