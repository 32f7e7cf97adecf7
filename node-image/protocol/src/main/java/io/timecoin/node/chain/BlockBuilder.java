package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Builds blocks deterministically from the chain tip, the membership and the transactions. */
public final class BlockBuilder {

    /** The version of coinbase transactions (protocol.md, Blocks). */
    static final int COINBASE_VERSION = 1;

    private BlockBuilder() {}

    /** Builds the next block under the chain's first rule set, with only a coinbase that pays the given masternodes. */
    public static Block next(Genesis genesis, ChainState state, MemberSet members) {
        return next(genesis, state, Membership.genesis(members), new BlockTerms(genesis.rules()), List.of(), 0);
    }

    /**
     * Builds the next scheduled block, which pays the masternodes and includes the given transactions.
     *
     * @param spends transactions that are valid in this order
     * @param fees their total fees, in units of 10^-8 TIME
     */
    public static Block next(
            Genesis genesis,
            ChainState state,
            Membership membership,
            BlockTerms terms,
            List<Transaction> spends,
            long fees) {
        return next(genesis, state, membership, BlockKind.SCHEDULED, terms, spends, fees);
    }

    /**
     * Builds the next block of either kind.
     *
     * @throws java.util.NoSuchElementException if the next slot leaves no room for an extra block
     */
    public static Block next(
            Genesis genesis,
            ChainState state,
            Membership membership,
            BlockKind kind,
            BlockTerms terms,
            List<Transaction> spends,
            long fees) {
        MemberSet members = membership.rewarded(genesis.admission());
        Optional<Hash> commitment = terms.rules().hasSeats() ? Optional.of(membership.hash()) : Optional.empty();
        long height = Math.incrementExact(state.height());
        long timestamp = genesis.schedule().timestampAfter(state.time(), kind).getEpochSecond();
        long unpaid = Math.addExact(state.carriedFees(), fees);
        boolean pays = kind == BlockKind.SCHEDULED;
        long reward = pays ? Math.addExact(Rewards.perBlock(members.size()), unpaid) : unpaid;
        List<MasternodeReward> rewards = pays ? rewards(reward, members) : List.of();
        List<Transaction> transactions = new ArrayList<>();
        transactions.add(
                new Transaction(COINBASE_VERSION, List.of(), terms.coinbaseOutputs(rewards, commitment), 0, timestamp));
        transactions.addAll(spends);
        BlockHeader header =
                new BlockHeader(
                        terms.rules().number(), height, state.hash(), Merkle.rootOf(transactions), timestamp, reward);
        return new Block(header, transactions, rewards);
    }

    /**
     * Splits a block's reward into one payment per masternode, in the order of the set.
     *
     * @param total reward and fees, in units of 10^-8 TIME
     */
    public static List<MasternodeReward> rewards(long total, MemberSet set) {
        List<Member> members = set.members();
        List<Long> shares = Rewards.split(total, members.stream().map(Member::tier).toList());
        return IntStream.range(0, members.size())
                .mapToObj(i -> new MasternodeReward(members.get(i).rewardAddress(), shares.get(i)))
                .toList();
    }
}
