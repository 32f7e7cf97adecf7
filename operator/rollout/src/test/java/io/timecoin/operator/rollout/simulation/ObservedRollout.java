package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.PreflightResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A running network of Pods with the default gates, and what really happens to it while a change rolls out. */
final class ObservedRollout {
    static final String NEXT = "time-node:1.1.0";

    private static final Duration LONGEST_RUN = Duration.ofHours(2);

    final Scenario scenario;
    final FakeNetwork network;
    private int mostChanged;
    private Duration latestBlock = Duration.ZERO;

    ObservedRollout(TimeNetworkSpec spec) {
        scenario = Scenario.running(spec);
        network = scenario.network;
        network.nodes().forEach(node -> node.isPod = true);
        scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Passed()));
    }

    /** Returns the spec of one pool of voters, with the default rollout settings. */
    static TimeNetworkSpec voters(int count, String blockInterval) {
        return withDefaults(Networks.gold(count), blockInterval);
    }

    static TimeNetworkSpec withDefaults(TimeNetworkSpec spec, String blockInterval) {
        return Networks.edit(
                spec,
                tree -> {
                    tree.remove("rollout");
                    tree.withObject("/chain").put("blockInterval", blockInterval);
                });
    }

    /** Returns the spec with extra blocks requested, or with every block at its slot. */
    static TimeNetworkSpec early(TimeNetworkSpec spec, boolean isAllowed) {
        return Networks.withRollout(spec, tree -> tree.withObject("/gates/blocks").put("early", isAllowed));
    }

    ObservedRollout upgrade(Behaviour behaviour) {
        scenario.upgrade(NEXT, behaviour);
        return this;
    }

    /** Makes an edit while these hosts are away for 20 seconds. */
    ObservedRollout whileAway(List<String> hosts, Runnable edit) {
        return whileAway(hosts, Duration.ofSeconds(20), edit);
    }

    /** Makes an edit two seconds into an outage of these hosts. */
    ObservedRollout whileAway(List<String> hosts, Duration outage, Runnable edit) {
        hosts.forEach(name -> network.breakHost(name, true));
        run(Duration.ofSeconds(2));
        edit.run();
        run(outage.minusSeconds(2));
        hosts.forEach(name -> network.breakHost(name, false));
        return this;
    }

    ObservedRollout run(Duration time) {
        Instant end = network.now().plus(time);
        return until(time, () -> !network.now().isBefore(end));
    }

    ObservedRollout until(BooleanSupplier condition) {
        return until(LONGEST_RUN, condition);
    }

    ObservedRollout until(Duration atMost, BooleanSupplier condition) {
        scenario.runUntil(
                atMost,
                _ -> {
                    observe();
                    return condition.getAsBoolean();
                });
        return this;
    }

    /** Runs until the rollout of the spec has ended, and returns how. */
    RolloutStep toEnd() {
        until(() -> isCurrent() && scenario.rollout().completedAt() != null);
        return scenario.rollout().step();
    }

    /** Runs until this many masternodes have been given the spec's revision. */
    ObservedRollout untilChanged(int count) {
        return until(() -> changed().size() >= count);
    }

    private boolean isCurrent() {
        return scenario.rollout().revision().equals(scenario.revision());
    }

    private void observe() {
        mostChanged = Math.max(mostChanged, changed().size());
        Duration overdue = Duration.between(network.nextSlot(), network.now());
        latestBlock = overdue.compareTo(latestBlock) > 0 ? overdue : latestBlock;
    }

    /** Names the masternodes that have the spec's revision, unless that is the one that they began with. */
    List<String> changed() {
        String revision = scenario.revision();
        boolean isFirst = scenario.status().history().getLast().revision().equals(revision);
        return network.nodes().stream()
                .filter(node -> !isFirst && node.assigned.equals(revision))
                .map(node -> node.name)
                .toList();
    }

    /** The most masternodes that had the change at one time. */
    int mostChanged() {
        return mostChanged;
    }

    /** The longest time for which a block was overdue. */
    Duration latestBlock() {
        return latestBlock;
    }
}
