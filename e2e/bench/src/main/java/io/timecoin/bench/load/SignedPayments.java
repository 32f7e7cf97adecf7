package io.timecoin.bench.load;

import io.timecoin.api.Call;
import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.load.LoadCoin;
import io.timecoin.wallet.WalletException;
import java.util.List;
import java.util.stream.IntStream;

/** Signs payments ahead of the measurement. Each spends its own coin, so a rejection affects no other. */
public final class SignedPayments {
    private static final int OWNERS = 200;

    /** Value of each coin in units of 10^-8 TIME. */
    private static final long VALUE = 10_000_000;

    /** A payment, ready to be sent. */
    record Signed(Hash txid, Call<Hash> call) {}

    private SignedPayments() {}

    public static List<Signed> sign(Funds funds, int count)
            throws InterruptedException, RpcException, WalletException {
        try (Funds.Hold _ = funds.lock();
                RpcClient node = new RpcClient(funds.access().getFirst().get())) {
            GenesisFunds treasury = GenesisFunds.of(funds.key(), node);
            Genesis genesis = treasury.genesis();
            Hash chainId = genesis.hash();
            List<LoadCoin> coins = new CoinSupply(treasury, VALUE).create(count, OWNERS);
            return IntStream.range(0, count)
                    .parallel()
                    .mapToObj(i ->
                            coins.get(i)
                                    .payTo(
                                            coins.get((i + 1) % count)
                                                    .owner()
                                                    .address(genesis.type()),
                                            chainId))
                    .map(payment -> new Signed(payment.txid(), Calls.send(payment)))
                    .toList();
        }
    }
}
