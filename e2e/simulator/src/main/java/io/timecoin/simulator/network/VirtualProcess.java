package io.timecoin.simulator.network;

import io.timecoin.node.core.NodeCore;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.Inbox;
import io.timecoin.node.loop.StateMachine;
import io.timecoin.node.shutdown.ShutdownReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One process of a simulated node: the product's {@link NodeCore}, driven by the product's {@link EventLoop}. This
 * class stands in for the thread that runs the loop, and connects it to the node's disk and links.
 */
final class VirtualProcess implements StateMachine {
    /** Ends a tick in the middle, as a kill does. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final VirtualNode node;
    private final VirtualNetwork network;
    private final NodeCore core;
    private final TickTimeline timeline;
    private final Inbox inbox;
    private final EventLoop loop;
    private final long startNanos;

    /** The writes and actions that the loop has yet to perform. */
    private final List<NodeEffect> unflushed = new ArrayList<>();

    /** Whether a tick is running, or the thread is waking up for one. */
    private boolean isBusy;

    /** The time on the loop's clock of the earliest scheduled wake-up. */
    private long wakeAtNanos = Long.MAX_VALUE;

    private boolean diesWhileSending;
    private boolean isKilled;
    private Optional<ShutdownReason> stopping = Optional.empty();

    VirtualProcess(VirtualNode node, VirtualNetwork network, NodeCore core) {
        this.node = node;
        this.network = network;
        this.core = core;
        this.timeline = new TickTimeline(node, network.time());
        this.startNanos = timeline.nanoTime();
        // Virtual links have no flow control.
        this.inbox = new Inbox(timeline);
        this.loop = new EventLoop(this, this::store, this::act, inbox, timeline, node.config().tickLimits());
    }

    NodeCore core() {
        return core;
    }

    Instant clock() {
        return timeline.now();
    }

    /** Whether it was killed in a tick whose time is still passing. */
    boolean isKilled() {
        return isKilled;
    }

    /** Starts the loop, with these events in its inbox. */
    void start(NodeEvent.Started first, List<NodeEvent> queued) {
        queued.forEach(inbox::add);
        run(() -> loop.start(first));
    }

    void deliver(NodeEvent event) {
        inbox.add(event);
        wake();
    }

    @Override
    public List<NodeEffect> step(NodeEvent event, Instant now) {
        if (node.crashes().isDueBefore(event)) {
            throw new Killed();
        }
        network.observer().beforeEvent(node, event);
        Duration uptime = Duration.ofNanos(timeline.nanoTime() - startNanos);
        List<NodeEffect> effects = core.step(event, now);
        network.observer().stepped(node, event, effects, uptime);
        node.cpu().onStep(effects);
        timeline.addWork();
        for (NodeEffect effect : effects) {
            switch (effect) {
                case Write _, NodeAction _ -> unflushed.add(effect);
                case NodeEffect.Arm _, NodeEffect.Restart _ -> network.observer().performed(node, effect);
                case NodeEffect.Stop(ShutdownReason reason) -> {
                    stopping = Optional.of(reason);
                    network.observer().performed(node, effect);
                }
            }
        }
        return effects;
    }

    @Override
    public void written() {
        core.written();
    }

    @Override
    public void prefetch(List<NodeEvent> upcoming) {
        core.prefetch(upcoming);
    }

    private void store(List<Write> batch) {
        Optional<CrashPoint> crash = node.crashes().dueAtWrite();
        List<Write> surviving = crash.map(point -> point.survivingWrites(batch)).orElse(batch);
        node.disk().write(surviving);
        surviving.forEach(write -> network.observer().performed(node, write));
        timeline.addWaiting(node.diskDelay());
        diesWhileSending = crash.equals(Optional.of(CrashPoint.BETWEEN_SENDS));
        if (crash.isPresent() && !diesWhileSending) {
            surviving.forEach(write -> network.observer().made(node, write));
            throw new Killed();
        }
    }

    private void act(List<NodeAction> intended) {
        List<NodeAction> actions = diesWhileSending ? CrashPoint.halfOfTheSends(intended) : intended;
        if (!actions.isEmpty()) {
            actions.forEach(action -> network.observer().performed(node, action));
            timeline.addOutput(() -> actions.forEach(node::perform));
        }
        unflushed.forEach(effect -> network.observer().made(node, effect));
        unflushed.clear();
        if (diesWhileSending) {
            throw new Killed();
        }
    }

    /** A sleeping thread takes a while to wake up, so that events that arrive meanwhile share its tick. */
    private void wake() {
        if (isBusy) {
            return;
        }
        Duration delay = node.config().nextWakeDelay(network.random());
        if (delay.isZero()) {
            run(loop::tick);
        } else {
            isBusy = true;
            node.afterUnlessCrashed(delay, () -> run(loop::tick));
        }
    }

    private void run(Runnable tick) {
        isBusy = true;
        try {
            tick.run();
        } catch (Killed _) {
            isKilled = true;
        }
        timeline.play(isKilled ? node::crash : this::tickEnded);
    }

    private void tickEnded() {
        if (loop.exitReason().isPresent()) {
            node.afterUnlessCrashed(Duration.ZERO, () -> stopping.ifPresentOrElse(node::stopped, node::restart));
        } else if (inbox.size() > 0) {
            node.afterUnlessCrashed(Duration.ZERO, () -> run(loop::tick));
        } else {
            isBusy = false;
            sleep();
        }
    }

    private void sleep() {
        loop.nanosToNextTimer()
                .ifPresent(nanos -> {
                    long at = timeline.nanoTime() + nanos;
                    if (at < wakeAtNanos) {
                        wakeAtNanos = at;
                        node.afterUnlessCrashed(Duration.ofNanos(nanos), () -> timerDue(at));
                    }
                });
    }

    private void timerDue(long at) {
        if (at == wakeAtNanos) {
            wakeAtNanos = Long.MAX_VALUE;
            wake();
        }
    }
}
