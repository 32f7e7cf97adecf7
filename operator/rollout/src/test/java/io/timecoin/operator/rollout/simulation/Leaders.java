package io.timecoin.operator.rollout.simulation;

import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The operator's processes. They may be away, be killed before they store or act, or decide on a stale read as a second
 * leader.
 */
final class Leaders {
    private static final Duration OLDEST_READ = Duration.ofSeconds(4);

    private final Dice dice;
    private final Scenario scenario;
    private final RolloutProperties properties;
    private final Consumer<Decision> onStored;
    private final boolean areFlaky;
    private final Deque<FakeOperator.Read> reads = new ArrayDeque<>();
    private Instant awayUntil = Instant.EPOCH;
    private boolean areUpToDate;

    Leaders(Dice dice, Scenario scenario, RolloutProperties properties, Consumer<Decision> onStored) {
        this.dice = dice;
        this.scenario = scenario;
        this.properties = properties;
        this.onStored = onStored;
        areFlaky = dice.oneIn(2);
    }

    /** No reconcile runs for this long. */
    void leave(Duration time) {
        awayUntil = scenario.network.now().plus(time);
    }

    boolean areAway() {
        return scenario.network.now().isBefore(awayUntil);
    }

    /** No operator can allow for what happens after it has looked, so no leader decides on a read from before now. */
    void forgetReads() {
        reads.clear();
        areUpToDate = false;
    }

    /** Whether the status has been written since {@link #forgetReads}. */
    boolean areUpToDate() {
        return areUpToDate;
    }

    /**
     * Reconciles unless the operator is away.
     *
     * @param mayFail whether the process may be killed or stale
     * @return whether anything happened that another reconcile may soon follow up
     */
    boolean reconcile(boolean mayFail) {
        if (areAway()) {
            return false;
        }
        FakeOperator operator = scenario.operator;
        scenario.revisions.report();
        reads.addLast(operator.read());
        reads.removeIf(read -> read.now().plus(OLDEST_READ).isBefore(scenario.network.now()));
        boolean isFlaky = areFlaky && mayFail;
        FakeOperator.Read read = isFlaky && dice.oneIn(5) ? reads.getFirst() : reads.getLast();
        Decision decision = operator.decide(scenario.resource(), read);
        boolean isKilledBeforeStoring = isFlaky && dice.oneIn(6);
        if (!isKilledBeforeStoring && operator.store(read, decision)) {
            areUpToDate = true;
            onStored.accept(decision);
            properties.stored(read, decision);
            boolean isKilledBeforeActing = isFlaky && dice.oneIn(6);
            if (!isKilledBeforeActing) {
                properties.act(read, decision);
            }
        }
        return !decision.events().isEmpty() || decision.actions().stream().anyMatch(Action.Assign.class::isInstance);
    }
}
