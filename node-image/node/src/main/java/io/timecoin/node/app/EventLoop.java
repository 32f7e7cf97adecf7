package io.timecoin.node.app;

import io.timecoin.node.core.Act;
import io.timecoin.node.core.NodeEffect;
import io.timecoin.node.core.NodeEvent;
import io.timecoin.node.core.NodeTimer;
import io.timecoin.node.core.Write;
import io.timecoin.node.store.StoreRefused;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives the node's state machine: the one thread in {@link #run} owns it, and everybody else leaves events and
 * questions in the inbox. A tick takes what waits there, writes all that is to be stored in one synced batch, and only
 * then sends.
 */
final class EventLoop {
    /** Events of one tick, so that one disk write serves many and yet none waits long for it. */
    static final int TICK_EVENTS = 256;

    /** Work of one tick, but for its last event: all that the tick sends waits for its end, votes for blocks too. */
    static final Duration TICK_TIME = Duration.ofMillis(50);

    /** Longest sleep of an idle loop; nothing depends on waking up. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Timers<NodeTimer> timers = new Timers<>();
    private final StateMachine machine;
    private final Consumer<List<Write>> store;
    private final Consumer<List<Act>> acts;
    private final Inbox inbox;
    private final LoopClock clock;
    private volatile boolean stopping;
    private Ending ending = Ending.STOPPED;

    /** What the loop drives: {@code NodeCore::step}, or a scripted one in tests. */
    @FunctionalInterface
    interface StateMachine {
        /** Takes in one event and tells what is to be done, in order. */
        List<NodeEffect> step(NodeEvent event, Instant now);
    }

    /** Why {@link #run} has ended. */
    enum Ending {
        /** Somebody wants the node to stop. */
        STOPPED,
        /** What follows from the blocks is to be made anew, which the next opening of the store does. */
        REBUILD
    }

    /**
     * @param store writes a batch so that it is on disk when the call returns
     * @param acts does what others notice, all of a tick at once and in order
     */
    EventLoop(
            StateMachine machine,
            Consumer<List<Write>> store,
            Consumer<List<Act>> acts,
            Inbox inbox,
            LoopClock clock) {
        this.machine = machine;
        this.store = store;
        this.acts = acts;
        this.inbox = inbox;
        this.clock = clock;
    }

    /**
     * Answers a question on the owner thread, after the writes of its tick, so that what it tells is on disk. For any
     * other thread.
     *
     * @throws TimeoutException if the loop did not come to it in time, or has stopped
     */
    <T> T ask(Supplier<T> question, Duration atMost) throws InterruptedException, TimeoutException {
        FutureTask<T> task = new FutureTask<>(question::get);
        inbox.add(task);
        try {
            return task.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the question failed", e.getCause());
        } finally {
            task.cancel(false);
        }
    }

    /**
     * Ends {@link #run} when the chain can spare this node; any thread may call it, again with less time.
     *
     * @param grace after this time it ends in any case
     */
    void tellToStop(Duration grace) {
        inbox.add(new NodeEvent.ToldToStop(grace));
    }

    /** Ends {@link #run} after the tick at work. Events that still wait are dropped: peers send them again. */
    void stop() {
        stopping = true;
        // An idle loop looks up.
        inbox.add(new FutureTask<>(() -> {}, true));
    }

    /**
     * Runs on the calling thread, which owns the state machine from now on, until {@link #stop} or until its data are
     * to be made anew.
     *
     * @throws StoreRefused when a batch cannot be written: nothing that depends on it was sent
     */
    Ending run() throws InterruptedException {
        perform(machine.step(new NodeEvent.Started(), clock.now()));
        while (!stopping) {
            long untilTimer = timers.nanosToNext(clock.nanoTime()).orElse(IDLE.toNanos());
            tick(inbox.poll(untilTimer));
        }
        return ending;
    }

    /** @param first null when a timer was due first */
    private void tick(Inbox.@Nullable Entry first) {
        List<NodeEffect> effects = new ArrayList<>();
        List<FutureTask<?>> questions = new ArrayList<>();
        long end = clock.nanoTime() + TICK_TIME.toNanos();
        for (NodeTimer timer : timers.takeDue(clock.nanoTime())) {
            step(new NodeEvent.TimerFired(timer), effects);
        }
        Inbox.Entry entry = first;
        for (int taken = 1; entry != null; taken++) {
            switch (entry) {
                case Inbox.Entry.Event(NodeEvent event, Runnable handled) -> {
                    step(event, effects);
                    handled.run();
                }
                case Inbox.Entry.Question(FutureTask<?> task) -> questions.add(task);
            }
            boolean isOver = stopping || taken == TICK_EVENTS || clock.nanoTime() - end >= 0;
            entry = isOver ? null : inbox.poll();
        }
        perform(effects);
        questions.forEach(FutureTask::run);
    }

    /** Adds the effects of an event. With a committed block all are performed at once: the next event reads it from the store. */
    private void step(NodeEvent event, List<NodeEffect> effects) {
        List<NodeEffect> following = machine.step(event, clock.now());
        effects.addAll(following);
        if (commits(following)) {
            perform(effects);
            effects.clear();
        }
    }

    private static boolean commits(List<NodeEffect> effects) {
        for (NodeEffect effect : effects) {
            if (effect instanceof Write.Commit) {
                return true;
            }
        }
        return false;
    }

    /** Persist, then send (consensus.md, Blocks): nothing leaves before all that its tick stores is on disk. */
    private void perform(List<NodeEffect> effects) {
        List<Write> batch = NodeEffect.writes(effects);
        if (!batch.isEmpty()) {
            store.accept(batch);
        }
        List<Act> due = new ArrayList<>();
        for (NodeEffect effect : effects) {
            switch (effect) {
                case Write _ -> {}
                case Act act -> due.add(act);
                case NodeEffect.Arm(NodeTimer timer, Duration delay) ->
                        timers.arm(timer, delay, clock.nanoTime());
                case NodeEffect.Stop _ -> stopping = true;
                case NodeEffect.Restart() -> {
                    ending = Ending.REBUILD;
                    stopping = true;
                }
            }
        }
        acts.accept(due);
    }
}
