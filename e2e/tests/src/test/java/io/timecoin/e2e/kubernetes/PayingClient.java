package io.timecoin.e2e.kubernetes;

import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.Results.KnownTransaction;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.e2e.Eventually;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.CoinSelection;
import io.timecoin.wallet.OwnedKey;
import io.timecoin.wallet.Payment;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Spending;
import io.timecoin.wallet.WalletException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pays through one URL and never retries, so that every failed call is seen. Its payments alternate between a
 * kept-alive connection and a new one, because a rollout can break each kind in its own way.
 */
final class PayingClient implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 200;

    /** A coin is spent once a minute, so every node knows its previous payment. */
    private static final int COINS = 300;

    private static final long ONE_TIME = 100_000_000;

    private final NodeAccess node;
    private final RpcClient keptAlive;
    private final GenesisFunds funds;
    private final Address address;
    private final Queue<Coin> coins = new ArrayDeque<>();
    private final List<Hash> accepted = new CopyOnWriteArrayList<>();
    private final Map<Hash, Instant> seenFinal = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong longestGapNanos = new AtomicLong();

    PayingClient(NodeAccess node, OwnedKey key) throws RpcException, InterruptedException {
        this.node = node;
        keptAlive = new RpcClient(node);
        funds = GenesisFunds.of(key, keptAlive);
        address = key.address(funds.genesis().type());
    }

    /** Splits the funds into coins, and returns once the first payment is accepted. */
    void start() throws WalletException, RpcException, InterruptedException {
        PendingSpend split = funds.prepare(Collections.nCopies(COINS, address), ONE_TIME);
        awaitInBlocks(List.of(keptAlive.call(Calls.send(split.transaction()))));
        for (int output = 0; output < COINS; output++) {
            coins.add(new Coin(new OutPoint(split.txid(), output), ONE_TIME, address));
        }
        var _ = timer.scheduleWithFixedDelay(this::pay, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        awaitMorePayments(1);
    }

    private void pay() {
        try (RpcClient fresh = new RpcClient(node)) {
            Payment payment = CoinSelection.payAll(List.of(coins.remove()));
            PendingSpend spend =
                    Spending.sign(
                            funds.genesis().hash(),
                            payment.coins(),
                            List.of(Spending.output(payment.amount(), address)),
                            _ -> funds.key().signer(),
                            Instant.now());
            RpcClient client = (accepted.size() + failures.size()) % 2 == 0 ? keptAlive : fresh;
            accepted.add(client.call(Calls.send(spend.transaction())));
            coins.add(new Coin(new OutPoint(spend.txid(), 0), payment.amount(), address));
        } catch (RpcException | WalletException | RuntimeException e) {
            failures.add(Instant.now() + " " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts to measure how long the oldest payment that is not final holds up the others. */
    void timeFinality() {
        AtomicInteger finalized = new AtomicInteger();
        AtomicLong lastProgress = new AtomicLong(System.nanoTime());
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> {
                            longestGapNanos.accumulateAndGet(System.nanoTime() - lastProgress.get(), Math::max);
                            while (finalized.get() < accepted.size() && isFinal(accepted.get(finalized.get()))) {
                                seenFinal.put(accepted.get(finalized.getAndIncrement()), Instant.now());
                                lastProgress.set(System.nanoTime());
                            }
                        },
                        0,
                        INTERVAL_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    /** The longest time without a further final payment since {@link #timeFinality}, to within two payments. */
    Duration longestGap() {
        return Duration.ofNanos(longestGapNanos.get());
    }

    /** Returns when each payment was first seen to be final, since {@link #timeFinality}. */
    Map<Hash, Instant> seenFinal() {
        return Map.copyOf(seenFinal);
    }

    private boolean isFinal(Hash txid) {
        try {
            return keptAlive
                    .find(Calls.transaction(txid))
                    .filter(known -> known.state() != KnownTransaction.State.PENDING)
                    .isPresent();
        } catch (RpcException | RuntimeException e) {
            failures.add(Instant.now() + " " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    void awaitMorePayments(int count) {
        int wanted = accepted.size() + count;
        Eventually.await(count + " more accepted payments", () -> accepted.size() >= wanted);
    }

    /** Returns the failed calls, each with its time and cause. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Stops paying, and waits until every accepted payment is in a block. */
    void settle() {
        timer.close();
        awaitInBlocks(accepted);
    }

    private void awaitInBlocks(List<Hash> txids) {
        txids.forEach(txid -> Eventually.await(txid + " in a block", () -> isInBlock(txid)));
    }

    private boolean isInBlock(Hash txid) {
        try {
            return keptAlive
                    .find(Calls.transaction(txid))
                    .filter(known -> known.state() == KnownTransaction.State.CONFIRMED)
                    .isPresent();
        } catch (RpcException | InterruptedException e) {
            throw new AssertionError("cannot look up " + txid, e);
        }
    }

    @Override
    public void close() {
        timer.close();
        keptAlive.close();
    }
}
