package io.timecoin.node.finality;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Owns all coins, double-spends some of them, and keeps one for a final payment. */
final class SimulatedOwner {
    private static final long COIN = 1_000_000_000;
    private static final int COINS = 12;

    private final Signer signer;
    private final Map<OutPoint, Utxo> genesis = new TreeMap<>();
    private final List<Utxo> coins = new ArrayList<>();
    private final Utxo kept;

    SimulatedOwner(Signer signer) {
        this.signer = signer;
        for (int i = 0; i < COINS; i++) {
            coins.add(coin("coin " + i));
        }
        kept = coin("the last coin");
    }

    private Utxo coin(String name) {
        OutPoint outpoint = new OutPoint(Sha256.hash(Bytes.utf8(name)), 0);
        Utxo coin = Utxo.of(outpoint, new TxOutput(COIN, script()));
        genesis.put(outpoint, coin);
        return coin;
    }

    /** Returns the genesis coins. */
    Map<OutPoint, Utxo> genesis() {
        return genesis;
    }

    /** Returns two spends of one coin, which conflict one time in three. */
    List<Transaction> spend(Random random) {
        if (coins.isEmpty()) {
            return List.of();
        }
        Utxo coin = coins.get(random.nextInt(coins.size()));
        Transaction first = payment(coin, random.nextInt());
        Transaction second = random.nextInt(3) == 0 ? payment(coin, random.nextInt()) : first;
        if (random.nextInt(4) == 0) {
            coins.remove(coin);
            coins.addAll(Utxo.createdBy(first));
        }
        return List.of(first, second);
    }

    /** An honest payment with a coin that was never spent. */
    Transaction lastPayment() {
        return payment(kept, 0);
    }

    private Transaction payment(Utxo coin, int sequence) {
        long rest = coin.value() - coin.value() / 500 - 200_000;
        Transaction bare =
                new Transaction(
                        1,
                        List.of(new TxInput(coin.outpoint(), Bytes.EMPTY, sequence)),
                        List.of(new TxOutput(rest / 2, script()), new TxOutput(rest - rest / 2, script())),
                        0,
                        0);
        return SpendProof.sign(FinalityWorld.CHAIN, bare, signer);
    }

    private Bytes script() {
        return Bytes.utf8(Address.of(signer.publicKey(), NetworkType.TESTNET).toString());
    }
}
