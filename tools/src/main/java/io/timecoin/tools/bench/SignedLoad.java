package io.timecoin.tools.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcException;
import io.timecoin.api.RpcSocket;
import io.timecoin.cli.CommandException;
import io.timecoin.node.crypto.Hash;
import io.timecoin.timenet.load.Funds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends {@link SignedPayments} to all nodes in turn, and hears of their finality from the first one. What a node refuses as
 * busy is sent again later.
 */
final class SignedLoad implements AutoCloseable {
    /** Payments under way at once for each node while the capacity is measured. */
    private static final int WINDOW = 128;

    /** A client waits so long after {@code BUSY}. */
    private static final Duration BACK_OFF = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<RpcSocket> sockets = new ArrayList<>();
    private final Queue<SignedPayments.Signed> unsent;
    private final Map<Hash, CompletableFuture<Boolean>> underWay = new ConcurrentHashMap<>();
    private final Set<Hash> finalized = ConcurrentHashMap.newKeySet();
    private volatile Optional<Throwable> lastFailure = Optional.empty();
    private int turn;

    /**
     * How a network answered more payments than it can take.
     *
     * @param finalMillis of each payment that became final, from when it was due to be sent
     * @param busyMillis the same for each that was refused
     */
    record Overload(List<Double> finalMillis, List<Double> busyMillis) {}

    SignedLoad(List<SignedPayments.Signed> payments) {
        this.unsent = new ConcurrentLinkedQueue<>(payments);
    }

    void connect(Funds funds) throws RpcException, InterruptedException {
        for (Supplier<NodeAccess> node : funds.access()) {
            sockets.add(RpcSocket.open(node.get(), this::noticed));
        }
        sockets.getFirst().call(Calls.subscribeToFinality(List.of()));
    }

    private void noticed(JsonNode notice) {
        Hash txid = Hash.fromHex(notice.at("/event/txid").asText());
        Optional.ofNullable(underWay.remove(txid))
                .ifPresent(outcome -> {
                    finalized.add(txid);
                    outcome.complete(true);
                });
    }

    /** Makes so many payments final as fast as the network takes them, and returns how many that were a second. */
    double saturate(int payments) throws InterruptedException {
        int window = WINDOW * sockets.size();
        Semaphore room = new Semaphore(window);
        Executor later =
                CompletableFuture.delayedExecutor(BACK_OFF.toMillis(), TimeUnit.MILLISECONDS);
        int before = finalized.size();
        long start = System.nanoTime();
        while (finalized.size() - before < payments) {
            acquire(room, 1);
            var _ =
                    send().thenAccept(isFinal -> {
                        if (isFinal) {
                            room.release();
                        } else {
                            later.execute(room::release);
                        }
                    });
        }
        acquire(room, window);
        return (finalized.size() - before) / Samples.secondsSince(start);
    }

    /** Sends at a steady rate whatever the answers are, for this time or until no payment is left. */
    Overload offer(double rate, Duration time) throws InterruptedException {
        Queue<Double> finalMillis = new ConcurrentLinkedQueue<>();
        Queue<Double> busyMillis = new ConcurrentLinkedQueue<>();
        Semaphore answered = new Semaphore(0);
        long start = System.nanoTime();
        int sent = 0;
        for (; sent < rate * time.toSeconds() && !unsent.isEmpty(); sent++) {
            long due = start + (long) (sent / rate * Duration.ofSeconds(1).toNanos());
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            var _ =
                    send().thenAccept(isFinal -> {
                        (isFinal ? finalMillis : busyMillis).add(1_000 * Samples.secondsSince(due));
                        answered.release();
                    });
        }
        acquire(answered, sent);
        return new Overload(List.copyOf(finalMillis), List.copyOf(busyMillis));
    }

    /** Completes with true when the payment is final, and with false when it is refused as busy. */
    private CompletableFuture<Boolean> send() {
        SignedPayments.Signed payment = unsent.remove();
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        underWay.put(payment.txid(), outcome);
        var _ =
                sockets.get(turn++ % sockets.size())
                        .send(payment.call())
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                refused(payment, failure);
                            }
                        });
        return outcome;
    }

    private void refused(SignedPayments.Signed payment, Throwable failure) {
        if (failure.getCause() instanceof RpcException refusal && refusal.reason().equals("BUSY")) {
            Optional.ofNullable(underWay.remove(payment.txid()))
                    .ifPresent(outcome -> {
                        unsent.add(payment);
                        outcome.complete(false);
                    });
        } else {
            lastFailure = Optional.of(failure);
        }
    }

    private void acquire(Semaphore permits, int count) throws InterruptedException {
        if (!permits.tryAcquire(count, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw CommandException.failed(
                    "the benchmark ends: %d payments were neither final nor BUSY after %d s%s"
                            .formatted(
                                    underWay.size(),
                                    TIMEOUT.toSeconds(),
                                    lastFailure
                                            .map(failure -> ": " + failure.getMessage())
                                            .orElse("")));
        }
    }

    /** The payments that have become final. */
    Set<Hash> finalized() {
        return Set.copyOf(finalized);
    }

    @Override
    public void close() {
        sockets.forEach(RpcSocket::close);
    }
}
