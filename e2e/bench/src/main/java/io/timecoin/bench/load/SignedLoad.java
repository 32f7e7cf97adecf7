package io.timecoin.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Call;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.RpcSocket;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.CoinSupply;
import io.timecoin.timenet.load.Funds;
import io.timecoin.timenet.load.GenesisFunds;
import io.timecoin.timenet.load.LoadCoin;
import io.timecoin.wallet.WalletException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signs payments ahead of the measurement, sends them in batches to the nodes in turn, and resends those rejected as
 * busy. Each spends its own coin, so a rejection affects no other.
 */
public final class SignedLoad implements AutoCloseable {
    private static final int OWNERS = 200;

    /** Value of each coin in units of 10^-8 TIME. */
    private static final long VALUE = 10_000_000;

    /** Payments in one JSON-RPC batch. */
    private static final int BATCH = 32;

    /** A client's delay after {@code BUSY}. */
    private static final Duration BACK_OFF = Duration.ofMillis(100);

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<RpcSocket> sockets = new ArrayList<>();
    private final Queue<Signed> unsent;
    private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();
    private final Map<Hash, Runnable> whenFinal = new ConcurrentHashMap<>();
    private volatile Optional<Throwable> lastFailure = Optional.empty();

    /**
     * A network's response times at a fixed rate.
     *
     * @param finalMillis for each finalized payment, the time since it was due to be sent
     * @param busyMillis the same for each rejected payment
     */
    public record Answers(List<Double> finalMillis, List<Double> busyMillis) {
        /** Returns the share of the payments that were rejected, from 0 to 1. */
        public double refusedShare() {
            return (double) busyMillis.size() / (busyMillis.size() + finalMillis.size());
        }
    }

    /** A payment, ready to be sent. */
    private record Signed(Hash txid, Call<Hash> call) {}

    private SignedLoad(List<Signed> payments) {
        this.unsent = new LinkedBlockingQueue<>(payments);
    }

    /** Creates the coins for this many payments, and signs the payments. */
    public static SignedLoad sign(Funds funds, int count) throws InterruptedException, RpcException, WalletException {
        try (Funds.Hold _ = funds.lock();
                RpcClient node = funds.client()) {
            GenesisFunds treasury = GenesisFunds.of(funds.key(), node);
            Hash chainId = treasury.genesis().hash();
            NetworkType network = treasury.genesis().type();
            List<LoadCoin> coins = new CoinSupply(treasury, VALUE).create(count, OWNERS);
            IntFunction<Address> nextOwner = i -> coins.get((i + 1) % count).owner().address(network);
            return new SignedLoad(
                    IntStream.range(0, count)
                            .parallel()
                            .mapToObj(i -> coins.get(i).payTo(nextOwner.apply(i), chainId))
                            .map(payment -> new Signed(payment.txid(), Calls.send(payment)))
                            .toList());
        }
    }

    public void connect(Funds funds) throws RpcException, InterruptedException {
        for (Supplier<NodeAccess> node : funds.access()) {
            sockets.add(RpcSocket.open(node.get(), this::onFinalized));
        }
    }

    private void onFinalized(JsonNode notice) {
        Hash txid = Hash.fromHex(notice.at("/event/txid").asText());
        Optional.ofNullable(whenFinal.remove(txid)).ifPresent(Runnable::run);
    }

    /**
     * Sends each node its next batch once it has answered the last, until this many more payments are accepted. That
     * saturates a node: it answers on mempool admission, so several batches await finality at once.
     */
    public void saturate(int payments) throws InterruptedException {
        saturate(payments, Integer.MAX_VALUE);
    }

    /**
     * Like {@link #saturate(int)}, but no node gets more than its share. A fast one would otherwise do more of the
     * work.
     */
    public void saturateEvenly(int payments) throws InterruptedException {
        saturate(payments, 2);
    }

    /**
     * @param maxLead how many batches a node may be ahead of the slowest
     */
    private void saturate(int payments, int maxLead) throws InterruptedException {
        int goal = accepted.size() + payments;
        Map<RpcSocket, Integer> batches = new HashMap<>();
        sockets.forEach(socket -> batches.put(socket, 0));
        List<RpcSocket> ahead = new ArrayList<>();
        BlockingQueue<RpcSocket> idle = new LinkedBlockingQueue<>(sockets);
        Executor later = CompletableFuture.delayedExecutor(BACK_OFF.toMillis(), TimeUnit.MILLISECONDS);
        while (accepted.size() < goal) {
            RpcSocket socket = next(idle);
            if (batches.getOrDefault(socket, 0) - Collections.min(batches.values()) >= maxLead) {
                ahead.add(socket);
                continue;
            }
            batches.merge(socket, 1, Integer::sum);
            idle.addAll(ahead);
            ahead.clear();
            var _ =
                    send(socket, nextBatch(BATCH), () -> {})
                            .whenComplete((_, failure) -> {
                                if (failure == null) {
                                    idle.add(socket);
                                } else if (isBusy(failure)) {
                                    later.execute(() -> idle.add(socket));
                                }
                            });
        }
        for (int i = ahead.size(); i < sockets.size(); i++) {
            next(idle);
        }
    }

    private RpcSocket next(BlockingQueue<RpcSocket> idle) throws InterruptedException {
        return Optional.ofNullable(idle.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).orElseThrow(this::stalled);
    }

    /** Sends at a fixed rate until the time or the payments run out. The first node reports finality. */
    public Answers offer(double rate, Duration time) throws InterruptedException, RpcException {
        return offer(rate, time, BATCH);
    }

    /** Like {@link #offer(double, Duration)}, with this many payments in each batch. */
    public Answers offer(double rate, Duration time, int batchSize) throws InterruptedException, RpcException {
        sockets.getFirst().call(Calls.subscribeToFinality(List.of()));
        Queue<Double> finalMillis = new ConcurrentLinkedQueue<>();
        Queue<Double> busyMillis = new ConcurrentLinkedQueue<>();
        Semaphore answered = new Semaphore(0);
        long start = System.nanoTime();
        int sent = 0;
        for (; sent < rate * time.toSeconds() && unsent.size() >= batchSize; sent += batchSize) {
            long due = start + (long) (sent / rate * Duration.ofSeconds(1).toNanos());
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            Consumer<Queue<Double>> note =
                    times -> {
                        times.add(1_000 * Samples.secondsSince(due));
                        answered.release();
                    };
            List<Signed> batch = nextBatch(batchSize);
            batch.forEach(payment -> whenFinal.put(payment.txid(), () -> note.accept(finalMillis)));
            var _ = send(sockets.get(sent / batchSize % sockets.size()), batch, () -> note.accept(busyMillis));
        }
        if (!answered.tryAcquire(sent, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw stalled();
        }
        return new Answers(List.copyOf(finalMillis), List.copyOf(busyMillis));
    }

    private List<Signed> nextBatch(int size) {
        return Stream.generate(unsent::remove).limit(size).toList();
    }

    /** Completes when every payment is answered; exceptionally if any is rejected. */
    private CompletableFuture<Void> send(RpcSocket socket, List<Signed> batch, Runnable busy) {
        List<CompletableFuture<Hash>> answers = socket.sendAll(batch.stream().map(Signed::call).toList());
        return CompletableFuture.allOf(
                IntStream.range(0, batch.size())
                        .mapToObj(
                                i -> answers.get(i).whenComplete((_, failure) -> answered(batch.get(i), failure, busy)))
                        .toArray(CompletableFuture<?>[]::new));
    }

    private void answered(Signed payment, @Nullable Throwable failure, Runnable busy) {
        if (failure == null) {
            accepted.add(payment.txid());
        } else if (isBusy(failure)) {
            whenFinal.remove(payment.txid());
            unsent.add(payment);
            busy.run();
        } else {
            lastFailure = Optional.of(failure);
        }
    }

    private static boolean isBusy(Throwable failure) {
        return failure.getCause() instanceof RpcException refusal && refusal.reason().equals("BUSY");
    }

    private CommandException stalled() {
        return CommandException.failed(
                "benchmark aborted: payments were neither final nor BUSY after %d s%s"
                        .formatted(
                                TIMEOUT.toSeconds(),
                                lastFailure.map(failure -> ": " + failure.getMessage()).orElse("")));
    }

    /** The payments that a node has accepted. */
    public Set<Hash> accepted() {
        return Set.copyOf(accepted);
    }

    @Override
    public void close() {
        sockets.forEach(RpcSocket::close);
    }
}
