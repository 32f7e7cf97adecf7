package io.timecoin.node.app.runtime;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.BusyCause;
import io.timecoin.node.finality.api.FeeLimit;
import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.SubmissionOutcome;
import io.timecoin.node.rpc.methods.NodeQuery;
import io.timecoin.node.rpc.methods.NodeUnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Submits clients' transactions to the event loop and returns the outcomes. Thread-safe.
 *
 * <p>It applies backpressure: each transaction first waits for a slot in {@link InFlightPayments}.
 */
final class Submissions {

    private final AtomicLong tickets = new AtomicLong();
    private final Map<Long, Submission> admitted = new ConcurrentHashMap<>();
    private final InFlightPayments open;
    private final Consumer<NodeEvent> inbox;
    private final Consumer<Duration> finalAfter;
    private final Consumer<BusyCause> busy;

    /**
     * @param inbox queues an event for the event loop without blocking
     * @param finalAfter receives each payment's time to finality
     * @param busy receives the cause of each BUSY, on any thread
     */
    Submissions(
            InFlightPayments open, Consumer<NodeEvent> inbox, Consumer<Duration> finalAfter, Consumer<BusyCause> busy) {
        this.open = open;
        this.inbox = inbox;
        this.finalAfter = finalAfter;
        this.busy = busy;
    }

    /**
     * Submits a transaction without blocking. The outcome is available once its input locks are on disk.
     *
     * @param patience the timeout for a slot, and again for the outcome
     */
    NodeQuery.Submitted submit(Transaction transaction, FeeLimit feeLimit, Duration patience) {
        Submission submission = new Submission(transaction, feeLimit);
        open.acquire(submission, patience);
        long deadline = System.nanoTime() + patience.toNanos();
        return () -> {
            Optional<SubmissionOutcome> outcome = submission.await(deadline);
            if (outcome.isEmpty()) {
                open.advance();
                outcome = submission.await(deadline + patience.toNanos());
            }
            if (outcome.isEmpty()) {
                busy.accept(BusyCause.UNRESPONSIVE);
                throw new NodeUnavailableException(BusyCause.UNRESPONSIVE.refusal().sentence());
            }
            outcome.flatMap(BusyCause::of).ifPresent(busy);
            return outcome.get();
        };
    }

    private final class Submission implements InFlightPayments.SlotRequest {
        private final Transaction transaction;
        private final FeeLimit feeLimit;
        private final Hash txid;
        private final CompletableFuture<SubmissionOutcome> answer = new CompletableFuture<>();

        Submission(Transaction transaction, FeeLimit feeLimit) {
            this.feeLimit = feeLimit;
            this.transaction = transaction;
            this.txid = transaction.txid();
        }

        @Override
        public Hash txid() {
            return txid;
        }

        @Override
        public void admitted() {
            long ticket = tickets.incrementAndGet();
            admitted.put(ticket, this);
            inbox.accept(new NodeEvent.Submitted(ticket, transaction, feeLimit));
        }

        @Override
        public void refused() {
            answer.complete(BusyCause.IN_FLIGHT.refusal());
        }

        Optional<SubmissionOutcome> await(long deadline) throws InterruptedException {
            try {
                return Optional.of(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                return Optional.empty();
            } catch (ExecutionException e) {
                throw new IllegalStateException("an answer is never a failure", e);
            }
        }
    }

    /** Called on the event loop, once for each ticket. */
    void answer(long ticket, SubmissionOutcome outcome) {
        Submission submission = Objects.requireNonNull(admitted.remove(ticket));
        if (!awaitsFinality(outcome)) {
            open.release(submission.txid);
        }
        submission.answer.complete(outcome);
    }

    private static boolean awaitsFinality(SubmissionOutcome outcome) {
        return outcome instanceof SubmissionOutcome.Accepted(_, boolean isFinal) && !isFinal;
    }

    /** Frees the slot of a final, confirmed or dropped payment. Called on the event loop. */
    void onNotice(FinalityNotice notice) {
        switch (notice) {
            case FinalityNotice.Finalized(Transaction done, var _, var _) ->
                    open.release(done.txid()).ifPresent(finalAfter);
            case FinalityNotice.Confirmed(Transaction done, var _) -> open.release(done.txid());
            case FinalityNotice.Dropped(Transaction done, var _) -> open.release(done.txid());
            case FinalityNotice.Accepted _, FinalityNotice.OutputChanged _ -> {}
        }
    }
}
