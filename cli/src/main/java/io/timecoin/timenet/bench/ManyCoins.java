package io.timecoin.timenet.bench;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.local.LocalFunds;
import io.timecoin.wallet.WalletException;
import java.io.IOException;
import java.util.Optional;

/** Brings a network up, fills it with coins and looks at its memory and at a snapshot. */
record ManyCoins(SeparateMachine apart, String image, Samples samples) {
    private static final int OWNERS = 1_000;

    /** Units of 10^-8 TIME in each coin: the treasury of a test network has enough for millions of them. */
    private static final long VALUE = 100_000;

    void run(int coins) throws IOException, InterruptedException, RpcException, WalletException {
        try {
            apart.up();
            LocalFunds funds =
                    new LocalFunds(
                            apart.machine(), apart.machine().networks().existing(Optional.empty()));
            try (Funds.Hold _ = funds.lock();
                    RpcClient node = new RpcClient(funds.access().getFirst().get())) {
                new CoinSupply(GenesisFunds.of(funds.key(), node), VALUE).make(coins, OWNERS);
            }
            samples.addAll(
                    MoneyMeasures.MEMORY_WITH_COINS,
                    NodeFigures.read(funds.nodes()).residentMegabytes());
            new SnapshotRound(apart, image, funds.network(), samples).run();
            samples.addAll(
                    MoneyMeasures.MEMORY_AT_REST,
                    NodeFigures.read(funds.nodes()).residentMegabytes());
        } finally {
            apart.down();
        }
    }
}
