package io.timecoin.simulator.profile;

import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.FirstBlock;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Follows the waves of one rollout. It polls only the slowest masternode, so that it adds little load. */
public final class WaveTracker {
    /** How {@code status.rollout.waitingFor} begins while a wave waits for a block. */
    private static final String WAITS_FOR_BLOCK = "next block";

    private final Map<String, WavePhase> reached = new HashMap<>();

    /**
     * Returns the phase that the rollout is in now.
     *
     * @param poll returns the phase of the named masternode; {@link WavePhase#OBSERVER} until its stop is requested
     */
    public WavePhase phase(RolloutStatus rollout, Function<String, WavePhase> poll) {
        if (rollout.upgrading().isEmpty()) {
            return WavePhase.OBSERVER;
        }
        WavePhase slowest = slowest(rollout.upgrading(), poll);
        if (slowest == WavePhase.OBSERVER && String.valueOf(rollout.waitingFor()).startsWith(WAITS_FOR_BLOCK)) {
            return WavePhase.BLOCK;
        }
        if (slowest == WavePhase.GATES && FirstBlock.isAwaited(rollout)) {
            return WavePhase.FIRST_BLOCK;
        }
        boolean lacksOnlyPolls = rollout.baseline() == null || rollout.gates().stream().allMatch(GateStatus::passed);
        return slowest == WavePhase.GATES && lacksOnlyPolls ? WavePhase.OBSERVER : slowest;
    }

    /** A masternode never goes back: under load, one that has answered before may miss a poll. */
    private WavePhase slowest(List<String> wave, Function<String, WavePhase> poll) {
        while (true) {
            String name = Collections.min(wave, Comparator.comparing(this::reachedBy));
            WavePhase before = reachedBy(name);
            WavePhase now = before == WavePhase.GATES ? before : poll.apply(name);
            if (now.compareTo(before) <= 0) {
                return before;
            }
            reached.put(name, now);
        }
    }

    private WavePhase reachedBy(String name) {
        return reached.getOrDefault(name, WavePhase.OBSERVER);
    }
}
