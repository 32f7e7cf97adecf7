package io.timecoin.node.store;

import io.timecoin.node.chain.Schedule;
import io.timecoin.node.sync.KeptHistory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the newest block, prunes the store and migrates its format on a background thread. It works in short steps
 * and for at most a third of the time, so that all masternodes can migrate at once and keep voting.
 */
public final class Housekeeping implements AutoCloseable {
    /** Minimum blocks to keep: enough for peers after typical downtime, and more than status and consensus read. */
    public static final long MIN_KEPT = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger("store");
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int PAUSE_PER_STEP = 2;

    /** Lets the payments that were waiting for the block go first. */
    private static final Duration INDEX_AFTER = Duration.ofMillis(100);

    /**
     * The longest further delay. All masternodes commit together, and a payment needs a quorum that is not indexing.
     */
    private static final Duration INDEX_JITTER = Duration.ofMillis(400);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final BooleanSupplier step;
    private final Duration retryAfter;
    private volatile Optional<String> failure = Optional.empty();
    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name("housekeeping").daemon().unstarted(this::run);

    private Housekeeping(BooleanSupplier step, Duration retryAfter) {
        this.step = step;
        this.retryAfter = retryAfter;
    }

    /**
     * Starts the background thread. Close it before the store.
     *
     * @param kept how many of the newest scheduled blocks to keep, at least {@link #MIN_KEPT}; all if empty
     */
    public static Housekeeping start(ChainStore store, Schedule schedule, Optional<Long> kept) {
        if (kept.filter(blocks -> blocks < MIN_KEPT).isPresent()) {
            throw new IllegalArgumentException("at least " + MIN_KEPT + " blocks are kept");
        }
        Optional<PruneLimit> limit = kept.map(slots -> new PruneLimit(store, new KeptHistory(schedule, slots)));
        Housekeeping housekeeping = start(() -> step(store, limit), RETRY_AFTER);
        store.backlog().listen(housekeeping.wakeUps::release);
        return housekeeping;
    }

    /** Starts a thread that repeats a step, which returns whether it had any work. */
    static Housekeeping start(BooleanSupplier step, Duration retryAfter) {
        Housekeeping housekeeping = new Housekeeping(step, retryAfter);
        housekeeping.thread.start();
        return housekeeping;
    }

    private void run() {
        try {
            Duration pause = Duration.ZERO;
            while (await(pause)) {
                pause = tryStep();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a step and returns the pause before the next. Failures, such as a full disk, may be temporary. */
    private Duration tryStep() {
        long start = System.nanoTime();
        try {
            boolean worked = step.getAsBoolean();
            failure = Optional.empty();
            return worked ? Duration.ofNanos(PAUSE_PER_STEP * (System.nanoTime() - start)) : POLL_INTERVAL;
        } catch (RuntimeException e) {
            if (failure.isEmpty()) {
                LOG.error("pruning or migration has failed and is retried: {}", e.getMessage(), e);
            }
            failure = Optional.of(String.valueOf(e.getMessage()));
            return retryAfter;
        }
    }

    /** Returns why the last step failed, or empty if it succeeded. Thread-safe. */
    public Optional<String> failure() {
        return failure;
    }

    /** Waits for the pause to end or for a block to index; false when closing. */
    private boolean await(Duration pause) throws InterruptedException {
        boolean isWoken = wakeUps.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
        wakeUps.drainPermits();
        return !closing.await(isWoken ? indexDelayNanos() : 0, TimeUnit.NANOSECONDS);
    }

    private static long indexDelayNanos() {
        return INDEX_AFTER.toNanos() + ThreadLocalRandom.current().nextLong(INDEX_JITTER.toNanos());
    }

    /** Returns whether there was anything to index, to prune or to migrate. */
    private static boolean step(ChainStore store, Optional<PruneLimit> limit) {
        boolean indexed = store.backlog().step();
        boolean pruned = limit.isPresent() && store.pruneStep(limit.get().height());
        boolean migrated = store.migrateStep();
        if (migrated && !store.isMigrating()) {
            LOG.info("the store is migrated to format {}", StorageFormats.WITH_JOURNAL);
        }
        return indexed || pruned || migrated;
    }

    /** Stops the thread after its current step. */
    @Override
    public void close() {
        closing.countDown();
        wakeUps.release();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
