package io.timecoin.timenet.load;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.operator.platform.NodeCoins;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.CoinSelection;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Payment;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Spending;
import io.timecoin.wallet.WalletException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds and submits payments from a key that the genesis funds. Calls are retried while the node is busy.
 *
 * @param node the node that is queried and receives the payments
 */
public record GenesisFunds(OwnedKey key, Genesis genesis, RpcClient node) {
    /** Creates an instance for the node's chain by fetching its genesis. */
    public static GenesisFunds of(OwnedKey key, RpcClient node)
            throws RpcException, InterruptedException {
        return new GenesisFunds(
                key, BusyRetry.call(BusyRetry.TIMEOUT, () -> node.call(Calls.genesis())), node);
    }

    private Address address() {
        return key.address(genesis.type());
    }

    /**
     * Signs a payment of the same amount to each receiver.
     *
     * @param units the amount, in units of 10^-8 TIME
     * @throws WalletException if the funds are insufficient
     */
    public PendingSpend prepare(List<Address> receivers, long units)
            throws WalletException, RpcException, InterruptedException {
        long sum = Math.multiplyExact(units, receivers.size());
        Payment payment = CoinSelection.pay(coins(), sum);
        List<TxOutput> outputs = new ArrayList<>();
        receivers.forEach(receiver -> outputs.add(Spending.output(units, receiver)));
        if (payment.change() > 0) {
            outputs.add(Spending.output(payment.change(), address()));
        }
        return Spending.sign(
                genesis.hash(), payment.coins(), outputs, _ -> key.signer(), Instant.now());
    }

    /** Submits a payment to the node. */
    public void send(PendingSpend spend) throws RpcException, InterruptedException {
        BusyRetry.call(BusyRetry.TIMEOUT, () -> node.call(Calls.send(spend.transaction())));
    }

    private List<Coin> coins() throws RpcException, InterruptedException {
        return BusyRetry.call(BusyRetry.TIMEOUT, () -> new NodeCoins(node).of(List.of(address())));
    }
}
