package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A node at which one address has any number of equal rewards. It computes them on demand, and counts those that it
 * lists.
 */
final class RewardNode implements WalletNode {
    static final long REWARD = MemoryNode.TIME;

    private final Address owner;
    private final int rewards;
    private final Set<OutPoint> spent = new HashSet<>();
    private final Set<Hash> finals = new HashSet<>();
    private boolean hasTotals;
    private long listed;

    RewardNode(Address owner, int rewards) {
        this.owner = owner;
        this.rewards = rewards;
    }

    void serveTotals() {
        hasTotals = true;
    }

    long listed() {
        return listed;
    }

    /** Returns the reward of a block, counted from 1. */
    Coin reward(int height) {
        byte[] txid = ByteBuffer.allocate(Hash.LENGTH).putInt(Hash.LENGTH - Integer.BYTES, height).array();
        return new Coin(new OutPoint(new Hash(Bytes.of(txid)), 0), REWARD, owner);
    }

    void spend(Coin coin) {
        spent.add(coin.outpoint());
    }

    @Override
    public List<Output> outputs(Collection<Address> owners) {
        throw new AssertionError("all coins were read into memory");
    }

    @Override
    public OutputPage outputsAfter(Collection<Address> owners, Optional<OutPoint> after, int limit) {
        int last = after.map(one -> new BigInteger(one.txid().toHex(), 16).intValueExact()).orElse(0);
        List<Output> page =
                IntStream.rangeClosed(last + 1, rewards)
                        .mapToObj(this::reward)
                        .filter(coin -> !spent.contains(coin.outpoint()))
                        .limit(limit)
                        .map(coin -> new Output(coin, Optional.empty()))
                        .toList();
        listed += page.size();
        return new OutputPage(page, page.size() == limit);
    }

    @Override
    public Optional<Summary> summary(Collection<Address> owners) {
        long coins = (long) rewards - spent.size();
        return Optional.of(new Summary(coins, coins * REWARD, List.of())).filter(_ -> hasTotals);
    }

    @Override
    public boolean anyUsed(List<Address> addresses) {
        return addresses.contains(owner);
    }

    @Override
    public RuleSet rules() {
        return RuleSet.NEWEST;
    }

    @Override
    public Optional<WalletNode.Refusal> submit(Transaction transaction) {
        spent.addAll(transaction.spends());
        finals.add(transaction.txid());
        return Optional.empty();
    }

    @Override
    public Status status(Hash txid) {
        return finals.contains(txid) ? Status.FINAL : Status.UNKNOWN;
    }

    @Override
    public Optional<Hash> finalSpender(OutPoint output) {
        return Optional.of(Hash.ZERO).filter(_ -> spent.contains(output));
    }
}
