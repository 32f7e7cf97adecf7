package io.timecoin.operator.platform;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Defines the coins that a Testnet genesis allocates to the funding key, for the faucet and for collateral. */
public final class TestnetFunding {
    /**
     * The number of outputs for each amount in TIME. A fee is a share of a transaction's total, change included, so
     * coins of several sizes keep payments cheap; the largest ones cover the collateral of any tier.
     */
    private static final Map<Long, Integer> COINS = Map.of(250_000L, 4, 25_000L, 12, 2_000L, 40, 200L, 60);

    private TestnetFunding() {}

    /** Returns the genesis allocations for the key. */
    public static List<Genesis.Allocation> allocations(PublicKey key) {
        String address = Address.of(key, NetworkType.TESTNET).toString();
        return COINS.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(kind -> coins(address, kind.getKey(), kind.getValue()))
                .toList();
    }

    private static Stream<Genesis.Allocation> coins(String address, long time, int count) {
        return IntStream.range(0, count).mapToObj(_ -> new Genesis.Allocation(address, time * TxOutput.UNITS_PER_TIME));
    }
}
