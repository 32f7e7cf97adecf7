package io.timecoin.simulator.network;

import io.timecoin.node.loop.LoopClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Gives a tick of the event loop its duration. The tick itself runs at one virtual instant, under a clock that moves
 * ahead with its CPU and disk time. That time then passes on the network's clock, and each output takes effect where it
 * belongs.
 */
final class TickTimeline implements LoopClock {
    /** What follows some CPU work and then some waiting. */
    private record Stage(Duration work, Duration waiting, Runnable output) {}

    private final VirtualNode node;
    private final VirtualTime time;
    private final Deque<Stage> stages = new ArrayDeque<>();
    private Duration work = Duration.ZERO;
    private Duration waiting = Duration.ZERO;

    /** How far the running tick is ahead of the network's clock. */
    private long aheadNanos;

    /**
     * Keeps {@link #nanoTime} monotonic when the CPU speeds up, so that a tick ends earlier than its own clock said.
     */
    private long offsetNanos;

    TickTimeline(VirtualNode node, VirtualTime time) {
        this.node = node;
        this.time = time;
    }

    @Override
    public Instant now() {
        return node.clock().plusNanos(aheadNanos);
    }

    @Override
    public long nanoTime() {
        return time.nanos() + offsetNanos + aheadNanos;
    }

    /** Adds the CPU work that has been counted since the last call. */
    void addWork() {
        Duration counted = node.cpu().takeWork();
        work = work.plus(counted);
        aheadNanos += node.cpu().timeFor(counted).toNanos();
    }

    void addWaiting(Duration delay) {
        waiting = waiting.plus(delay);
        aheadNanos += delay.toNanos();
    }

    /** Schedules an output after everything that was added so far. */
    void addOutput(Runnable output) {
        stages.add(new Stage(work, waiting, output));
        work = Duration.ZERO;
        waiting = Duration.ZERO;
    }

    /** Lets the tick's time pass, and then runs {@code ended}. A crash drops what is left. */
    void play(Runnable ended) {
        long end = nanoTime();
        aheadNanos = 0;
        addOutput(() -> {
            offsetNanos += Math.max(0, end - nanoTime());
            ended.run();
        });
        playStages();
    }

    private void playStages() {
        Stage stage = stages.remove();
        Duration slice = node.cpu().sliceOf(stage.work());
        if (slice.compareTo(stage.work()) < 0) {
            stages.addFirst(new Stage(stage.work().minus(slice), stage.waiting(), stage.output()));
            after(node.cpu().timeFor(slice), this::playStages);
            return;
        }
        boolean isLast = stages.isEmpty();
        after(
                node.cpu().timeFor(slice).plus(stage.waiting()),
                () -> {
                    stage.output().run();
                    if (!isLast) {
                        playStages();
                    }
                });
    }

    private void after(Duration delay, Runnable action) {
        if (delay.isZero()) {
            action.run();
        } else {
            node.afterUnlessCrashed(delay, action);
        }
    }
}
