package io.timecoin.operator.platform;

import io.timecoin.api.Calls;
import io.timecoin.api.Results.Unspent;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletQueries;
import io.timecoin.node.chain.Address;
import io.timecoin.wallet.Coin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the spendable coins of addresses through a node's RPC. */
public record NodeCoins(RpcClient node) {
    private static final int INVALID_PARAMETER = -32_602;

    /**
     * Returns all coins of an address that no final or pending transaction spends.
     *
     * @param minConfirmations 0 includes the outputs of final transactions that are in no block yet
     */
    public List<Coin> of(Address owner, int minConfirmations)
            throws RpcException, InterruptedException {
        List<Unspent> all = new ArrayList<>();
        WalletQueries.readPages(
                Calls.UNSPENT_PAGE,
                (Optional<Unspent> last) -> page(owner, minConfirmations, last),
                all::add);
        return all.stream()
                .filter(Unspent::spendable)
                .map(output -> new Coin(output.outpoint(), output.units(), output.owner()))
                .toList();
    }

    private List<Unspent> page(Address owner, int confirmations, Optional<Unspent> last)
            throws RpcException, InterruptedException {
        try {
            return node.call(
                    Calls.unspent(List.of(owner), confirmations, last.map(Unspent::outpoint)));
        } catch (RpcException e) {
            if (last.isPresent() && e.code() == INVALID_PARAMETER) {
                // A node of version 1.0 shows one page only.
                return List.of();
            }
            throw e;
        }
    }
}
