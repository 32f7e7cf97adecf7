package io.timecoin.bench;

import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockBuilder;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures a growing store for {@code ./timenet bench growth}. It uses the CPU time of the whole process, so that
 * compaction counts. The only argument is a seed.
 */
public final class StoreGrowth {
    private static final int PAYMENTS_OF_BLOCK = 500;
    private static final int MEASURED = 10_000;
    private static final int BLOCKS_PER_WRITE = 100;
    private static final TxOutput COIN = new TxOutput(1_000, Bytes.utf8("TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm"));
    private static final PublicKey KEY = new PublicKey(Hash.ZERO.bytes());
    private static final Genesis GENESIS =
            new Genesis(
                    "growth",
                    NetworkType.TESTNET,
                    2,
                    0,
                    List.of(new Member(KEY, MasternodeTier.FREE, "address", "free-0")),
                    List.of());

    private final ChainStore store;
    private final Random random;
    private final List<OutPoint> coins = new ArrayList<>();
    private ChainState head = ChainState.genesis(GENESIS);

    private StoreGrowth(ChainStore store, long seed) {
        this.store = store;
        this.random = new Random(seed);
        store.write(List.of(commit(GENESIS.block(), List.of())));
    }

    /** Measures and prints. */
    public static void main(String[] arguments) throws IOException {
        long seed = Long.parseLong(arguments[0]);
        withStore(
                seed,
                forTheCompiler -> {
                    forTheCompiler.payment(10_000);
                    forTheCompiler.payment(50_000);
                    forTheCompiler.block(20_000);
                });
        withStore(
                seed,
                growth -> {
                    for (int coins : List.of(10_000, 100_000, 1_000_000)) {
                        System.out.println(
                                growth.payment(coins) + " a coin found and spent, of " + coins + " in the store");
                    }
                });
        withStore(
                seed,
                growth -> {
                    for (int blocks : List.of(3_000, 30_000, 300_000)) {
                        System.out.println(
                                growth.block(blocks)
                                        + " a block written and one read, above "
                                        + blocks
                                        + " in the chain");
                    }
                });
    }

    private static void withStore(long seed, Consumer<StoreGrowth> use) throws IOException {
        Path folder = Files.createTempDirectory("time-growth-");
        try (ChainStore store = ChainStore.open(folder, new StoreIdentity(GENESIS, KEY))) {
            use.accept(new StoreGrowth(store, seed));
        } finally {
            StateFiles.deleteTree(folder);
        }
    }

    private double payment(int stored) {
        while (coins.size() < stored) {
            pay(0, 10);
        }
        double start = micros();
        for (int paid = 0; paid < MEASURED; paid += PAYMENTS_OF_BLOCK) {
            pay(1, 1);
        }
        return (micros() - start) / MEASURED;
    }

    /** Writes a block of payments with the given numbers of inputs and outputs. */
    private void pay(int inputs, int outputs) {
        List<Transaction> payments = new ArrayList<>();
        List<UtxoChange> changes = new ArrayList<>();
        for (int i = 0; i < PAYMENTS_OF_BLOCK; i++) {
            List<Utxo> spent = Stream.generate(this::anyCoin).limit(inputs).toList();
            spent.forEach(coin -> changes.add(new UtxoChange.Spent(coin)));
            payments.add(
                    new Transaction(
                            1,
                            spent.stream().map(coin -> new TxInput(coin.outpoint(), Bytes.EMPTY, 0)).toList(),
                            Collections.nCopies(outputs, COIN),
                            0,
                            random.nextLong()));
        }
        for (Utxo made : payments.stream().map(Utxo::createdBy).flatMap(List::stream).toList()) {
            changes.add(new UtxoChange.Created(made));
            coins.add(made.outpoint());
        }
        store.write(List.of(next(payments, changes)));
    }

    private Utxo anyCoin() {
        Collections.swap(coins, random.nextInt(coins.size()), coins.size() - 1);
        return store.ledger().find(coins.removeLast()).orElseThrow();
    }

    private double block(int stored) {
        growTo(stored);
        double start = micros();
        growTo(stored + MEASURED);
        if (!random.longs(MEASURED, 1, stored).allMatch(height -> store.block(height).isPresent())) {
            throw new IllegalStateException("a block is missing");
        }
        return (micros() - start) / MEASURED;
    }

    private void growTo(int height) {
        while (head.height() < height) {
            store.write(Stream.generate(() -> next(List.of(), List.of())).limit(BLOCKS_PER_WRITE).toList());
        }
    }

    /** The store checks neither digests nor signatures, so there are none. */
    private Write next(List<Transaction> payments, List<UtxoChange> changes) {
        Block block =
                BlockBuilder.next(
                        GENESIS,
                        head,
                        Membership.genesis(GENESIS.memberSet()),
                        new BlockTerms(RuleSet.FIRST),
                        payments,
                        0);
        head = head.after(block, List.of());
        return commit(block, changes);
    }

    private Write commit(Block block, List<UtxoChange> changes) {
        CommitCertificate certificate = new CommitCertificate(block.height(), 0, block.hash(), Hash.ZERO, List.of());
        return new Write.Commit(new CertifiedBlock(block, certificate), head, changes, Optional.empty());
    }

    private static double micros() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e3;
    }
}
