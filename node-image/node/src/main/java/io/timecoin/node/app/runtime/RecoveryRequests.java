package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.recovery.RecoveryAnswer;
import io.timecoin.node.recovery.RecoveryRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Matches recovery requests from the RPC layer with the event loop's replies. Thread-safe. */
final class RecoveryRequests {

    private final AtomicLong tickets = new AtomicLong();
    private final Map<Long, BlockingQueue<RecoveryAnswer>> waiting = new ConcurrentHashMap<>();

    /**
     * Sends a request and waits for the answer, which comes when the request's writes are on disk.
     *
     * @return empty on a timeout; the request may still take effect
     */
    Optional<RecoveryAnswer> submit(RecoveryRequest request, Consumer<NodeEvent> inbox, Duration timeout)
            throws InterruptedException {
        long ticket = tickets.incrementAndGet();
        BlockingQueue<RecoveryAnswer> answer = new ArrayBlockingQueue<>(1);
        waiting.put(ticket, answer);
        try {
            inbox.accept(new NodeEvent.RecoveryRequested(ticket, request));
            return Optional.ofNullable(answer.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } finally {
            waiting.remove(ticket);
        }
    }

    /** Called on the event loop. */
    void answer(long ticket, RecoveryAnswer answer) {
        Optional.ofNullable(waiting.remove(ticket)).ifPresent(client -> client.add(answer));
    }
}
