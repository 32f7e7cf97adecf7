package io.timecoin.timenet.check.client;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.ledger.Ledger;
import io.timecoin.timenet.load.LoadCoin;
import io.timecoin.wallet.OwnedKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Pays in circles, like many wallets: it spends each output once it is final, and sends a payment again until it is. It
 * never sends a payment that was reported final, which would give it back to nodes that have lost it. Thread-safe.
 */
final class Sender {
    /** Coins in circulation. Each rests for several blocks between its spends. */
    static final int COINS = 100;

    /** A coin's first value in units of 10^-8 TIME, which pays the fees of a thousand spends. */
    static final long COIN_VALUE = TxOutput.UNITS_PER_TIME;

    /** One in this many payments is a double spend. */
    private static final int DOUBLE_SPEND_EVERY = 20;

    /** Ticks before a payment that is not final is sent to another node. */
    static final int RESEND_TICKS = 15;

    /** Ticks after which a double spend counts as frozen, and is left to the ledger. */
    private static final int FROZEN_TICKS = 4 * RESEND_TICKS;

    /** A coin with less is retired, before its output would be dust. */
    private static final long MIN_VALUE = 10 * Fees.MINIMUM;

    private record Spend(Transaction transaction, LoadCoin output) {}

    /** A coin's spends, of which a double spend has two. */
    private record Attempt(LoadCoin coin, List<Spend> spends, long tick) {}

    /** A payment for the node at this index, modulo the number of nodes. */
    record Delivery(Transaction payment, long turn) {}

    private final Ledger ledger;
    private final Hash chainId;
    private final Deque<LoadCoin> ready = new ArrayDeque<>();
    private final List<Attempt> open = new ArrayList<>();

    /** The coins whose final spend is in no block yet. */
    private final List<LoadCoin> exposed = new ArrayList<>();

    private final Map<OutPoint, Transaction> rivals = new LinkedHashMap<>();
    private long tick;
    private long payments;
    private long doubleSpends;
    private boolean isPaying = true;

    Sender(Ledger ledger, Hash chainId) {
        this.ledger = ledger;
        this.chainId = chainId;
    }

    synchronized void add(List<LoadCoin> coins) {
        ready.addAll(coins);
    }

    /** Counts the coins to add: those that are frozen or retired, once they are half of all, and none after {@link #stop}. */
    synchronized int lacking() {
        int lost = COINS - ready.size() - open.size();
        return isPaying && lost >= COINS / 2 ? lost : 0;
    }

    /** Returns what to send now: one new payment, those that are overdue, and the rivals. */
    synchronized List<Delivery> tick() {
        tick++;
        open.removeIf(this::settle);
        exposed.removeIf(coin -> ledger.isSpentInBlock(coin.outpoint()));
        rivals.keySet().removeIf(ledger::isSpentInBlock);
        if (isPaying && !ready.isEmpty()) {
            open.add(attempt(ready.remove()));
        }
        List<Delivery> due = new ArrayList<>();
        for (Attempt attempt : open) {
            long age = tick - attempt.tick();
            if (age % RESEND_TICKS == 0) {
                long turn = attempt.tick() + age / RESEND_TICKS;
                for (Spend spend : attempt.spends()) {
                    due.add(new Delivery(spend.transaction(), turn++));
                }
            }
        }
        rivals.values().forEach(rival -> due.add(new Delivery(rival, tick)));
        return due;
    }

    /** Returns whether the attempt is over, and takes the output of its final spend. */
    private boolean settle(Attempt attempt) {
        Optional<Hash> winner = ledger.finalSpend(attempt.coin().outpoint());
        if (winner.isEmpty()) {
            return attempt.spends().size() > 1 && tick - attempt.tick() >= FROZEN_TICKS;
        }
        exposed.add(attempt.coin());
        attempt.spends().stream()
                .filter(spend -> spend.transaction().txid().equals(winner.get()))
                .map(Spend::output)
                .filter(output -> output.value() >= MIN_VALUE)
                .forEach(ready::add);
        return true;
    }

    private Attempt attempt(LoadCoin coin) {
        payments++;
        if (payments % DOUBLE_SPEND_EVERY != 0) {
            return new Attempt(coin, List.of(spend(coin, coin.owner())), tick);
        }
        doubleSpends++;
        return new Attempt(coin, List.of(spend(coin, coin.owner()), spend(coin, stranger())), tick);
    }

    private Spend spend(LoadCoin coin, OwnedKey receiver) {
        Transaction payment = coin.payTo(receiver.address(NetworkType.TESTNET), chainId);
        ledger.sent(payment.txid(), coin.outpoint());
        return new Spend(
                payment,
                new LoadCoin(
                        new OutPoint(payment.txid(), 0),
                        payment.outputs().getFirst().value(),
                        receiver));
    }

    private static OwnedKey stranger() {
        return OwnedKey.of(MasternodeKey.generate().seed());
    }

    /**
     * Signs a rival for every payment that is final and in no block. Each tick sends them, until a block has spent their coins.
     *
     * @return the coins of these payments
     */
    synchronized List<OutPoint> challenge() {
        open.removeIf(this::settle);
        exposed.removeIf(coin -> ledger.isSpentInBlock(coin.outpoint()));
        for (LoadCoin coin : exposed) {
            rivals.put(coin.outpoint(), spend(coin, stranger()).transaction());
            doubleSpends++;
        }
        return exposed.stream().map(LoadCoin::outpoint).toList();
    }

    /** Returns the payments without a rival that are not final. */
    synchronized Set<Hash> pending() {
        return open.stream()
                .filter(attempt -> attempt.spends().size() == 1)
                .map(attempt -> attempt.spends().getFirst().transaction().txid())
                .collect(Collectors.toSet());
    }

    /** Starts no further payment, and still sends those that are not final. */
    synchronized void stop() {
        isPaying = false;
    }

    synchronized long payments() {
        return payments;
    }

    synchronized long doubleSpends() {
        return doubleSpends;
    }
}
