package io.timecoin.wallet;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every coin of a wallet, each in exactly one {@link State}. Amounts are units of 10^-8 TIME. */
public record Holdings(List<Entry> entries) {
    /** Finality takes milliseconds and a voter set change takes seconds, so a spend this old is stuck. */
    static final Duration FROZEN_AFTER = Duration.ofMinutes(1);

    /** Whether a coin is spendable and, if not, why. */
    public enum State {
        SPENDABLE,
        /** Spent by a transaction that is not final yet. */
        PENDING,
        /** The collateral of a masternode. */
        LOCKED,
        /** Locked by masternodes for a transaction that does not reach a quorum. */
        FROZEN
    }

    /**
     * One coin and its state.
     *
     * @param cause a human-readable reason why it is not spendable; empty if it is
     * @param spender the transaction that holds a pending or frozen coin
     * @param masternode the masternode whose collateral it is, if any
     * @param freeAt from when the voters may free a frozen coin; empty under a rule set whose locks never end
     */
    public record Entry(
            Coin coin,
            State state,
            String cause,
            Optional<Hash> spender,
            Optional<Member> masternode,
            Optional<Instant> freeAt) {}

    public Holdings {
        entries = List.copyOf(entries);
    }

    /** Combines what a node reports with what the wallet has signed. */
    public static Holdings of(List<WalletNode.Output> outputs, List<PendingSpend> signed, Instant now) {
        Map<OutPoint, Hash> own = new HashMap<>();
        signed.forEach(spend -> spend.transaction().spends().forEach(input -> own.put(input, spend.txid())));
        return new Holdings(
                outputs.stream()
                        .map(output -> entry(output, Optional.ofNullable(own.get(output.coin().outpoint())), now))
                        .toList());
    }

    private static Entry entry(WalletNode.Output output, Optional<Hash> own, Instant now) {
        Coin coin = output.coin();
        if (output.hold().orElse(null) instanceof WalletNode.Hold.Spend hold) {
            if (own.isPresent() && !own.get().equals(hold.txid())) {
                return frozen(
                        coin,
                        own.get(),
                        hold,
                        "two transactions spend the same coins and neither is final: "
                                + own.get()
                                + " and "
                                + hold.txid());
            }
            return hold.since().plus(FROZEN_AFTER).isBefore(now)
                    ? frozen(
                            coin,
                            hold.txid(),
                            hold,
                            "%s has had no quorum since %s: a conflicting transaction spends the same coins, or too few masternodes were running. time-cli wallet resend sends it again"
                                    .formatted(hold.txid(), hold.since()))
                    : pending(coin, hold.txid());
        }
        if (own.isPresent()) {
            return pending(coin, own.get());
        }
        return output.hold().orElse(null) instanceof WalletNode.Hold.Collateral(Member member)
                ? new Entry(
                        coin,
                        State.LOCKED,
                        "collateral of the masternode " + member.name(),
                        Optional.empty(),
                        Optional.of(member),
                        Optional.empty())
                : new Entry(coin, State.SPENDABLE, "", Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static Entry pending(Coin coin, Hash txid) {
        return new Entry(
                coin,
                State.PENDING,
                "spent by " + txid + ", which is not final yet",
                Optional.of(txid),
                Optional.empty(),
                Optional.empty());
    }

    private static Entry frozen(Coin coin, Hash spender, WalletNode.Hold.Spend hold, String cause) {
        return new Entry(
                coin,
                State.FROZEN,
                cause + hold.freeAt().map(Holdings::whenBack).orElse(""),
                Optional.of(spender),
                Optional.empty(),
                hold.freeAt());
    }

    private static String whenBack(Instant freeAt) {
        return ". The coins are back within a few blocks of " + freeAt;
    }

    public List<Coin> coins(State state) {
        return entries.stream().filter(entry -> entry.state() == state).map(Entry::coin).toList();
    }

    public long sum(State state) {
        return CoinSelection.sum(coins(state));
    }

    public long total() {
        return CoinSelection.sum(entries.stream().map(Entry::coin).toList());
    }
}
