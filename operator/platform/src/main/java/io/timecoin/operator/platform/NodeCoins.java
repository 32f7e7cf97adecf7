package io.timecoin.operator.platform;

import io.timecoin.api.Calls;
import io.timecoin.api.Results.Unspent;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletQueries;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.LargestCoins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the spendable coins of addresses through a node's RPC. */
public record NodeCoins(RpcClient node) {
    /**
     * Returns all coins of an address that no final or pending transaction spends.
     *
     * @param minConfirmations 0 includes the outputs of final transactions that are in no block yet
     */
    public List<Coin> of(Address owner, int minConfirmations) throws RpcException, InterruptedException {
        List<Unspent> all = new ArrayList<>();
        WalletQueries.readPages(
                Calls.UNSPENT_PAGE, (Optional<Unspent> last) -> page(owner, minConfirmations, last), all::add);
        return spendable(all, Set.of());
    }

    /**
     * Returns spendable coins, largest first, and stops reading once they can pay an amount with its fee. If they
     * cannot, they are the largest of all.
     *
     * @param amount units of 10^-8 TIME
     * @param skip the coins that must not be spent
     */
    public List<Coin> enough(Address owner, int minConfirmations, long amount, Set<OutPoint> skip)
            throws RpcException, InterruptedException {
        LargestCoins found = new LargestCoins();
        int size = LargestCoins.FIRST_PAGE;
        List<Unspent> page = node.call(Calls.unspent(List.of(owner), minConfirmations, Optional.empty(), size));
        found.addAll(spendable(page, skip));
        while (page.size() >= size && !found.cover(amount)) {
            page = page(owner, minConfirmations, Optional.of(page.getLast()));
            size = Calls.UNSPENT_PAGE;
            found.addAll(spendable(page, skip));
        }
        return found.coins();
    }

    private static List<Coin> spendable(List<Unspent> outputs, Set<OutPoint> skip) {
        return outputs.stream()
                .filter(output -> output.spendable() && !skip.contains(output.outpoint()))
                .map(output -> new Coin(output.outpoint(), output.units(), output.owner()))
                .toList();
    }

    private List<Unspent> page(Address owner, int confirmations, Optional<Unspent> last)
            throws RpcException, InterruptedException {
        return node.call(Calls.unspent(List.of(owner), confirmations, last.map(Unspent::outpoint)));
    }
}
