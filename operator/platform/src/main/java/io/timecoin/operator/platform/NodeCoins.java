package io.timecoin.operator.platform;

import io.timecoin.api.Calls;
import io.timecoin.api.Results.Unspent;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.wallet.Coin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Lists the spendable coins of addresses through a node's RPC. */
public record NodeCoins(RpcClient node) {
    private static final int INVALID_PARAMETER = -32_602;

    /** Returns all coins of these addresses that no final or pending transaction spends. */
    public List<Coin> of(Collection<Address> owners) throws RpcException, InterruptedException {
        return of(owners, 0);
    }

    /** As {@link #of(Collection)}, without those of final transactions that are in no block yet. */
    public List<Coin> inBlocks(Collection<Address> owners)
            throws RpcException, InterruptedException {
        return of(owners, 1);
    }

    private List<Coin> of(Collection<Address> owners, int confirmations)
            throws RpcException, InterruptedException {
        List<Unspent> page = node.call(Calls.unspent(owners, confirmations, Optional.empty()));
        List<Unspent> all = new ArrayList<>(page);
        while (page.size() == Calls.UNSPENT_PAGE) {
            page = pageAfter(page.getLast().outpoint(), confirmations, owners);
            all.addAll(page);
        }
        return all.stream()
                .filter(Unspent::spendable)
                .map(output -> new Coin(output.outpoint(), output.units(), output.owner()))
                .toList();
    }

    private List<Unspent> pageAfter(OutPoint last, int confirmations, Collection<Address> owners)
            throws RpcException, InterruptedException {
        try {
            return node.call(Calls.unspent(owners, confirmations, Optional.of(last)));
        } catch (RpcException e) {
            if (e.code() == INVALID_PARAMETER) {
                // A node of version 1.0 shows one page only.
                return List.of();
            }
            throw e;
        }
    }
}
