package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.GatesSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Lays the waves of a healthy rollout on the chain's slots, to tell when it ends (rollout-reference.md, The first
 * block).
 *
 * @param interval the block interval
 * @param slot the time of any slot of the chain, past or future
 */
record RolloutTimeline(TimeNetworkSpec spec, Duration interval, Instant slot) {
    /**
     * What a rollout waits for.
     *
     * @param awaitsBlock for each wave, whether it waits for a block that proves the change
     * @param hasFirstBlock whether an earlier wave has had such a block
     * @param keepsQuorum whether waves leave the chain running, and so do not start just before a slot
     * @param soak how long the rollout holds after its first wave
     */
    record Course(List<Boolean> awaitsBlock, boolean hasFirstBlock, boolean keepsQuorum, Duration soak) {}

    /**
     * Returns the time from the start of the first wave to the end of the final gate.
     *
     * @param restart the time from the start of a wave until its masternodes are ready
     */
    Duration duration(Instant start, Course course, Duration restart) {
        int minAdvance = gates().blocks().minAdvance();
        boolean isEveryWave = Gates.requiresBlocksInEveryWave(spec);
        Instant passed = start;
        Instant ready = start;
        for (int wave = 0; wave < course.awaitsBlock().size(); wave++) {
            ready = (course.keepsQuorum() ? afterHold(passed) : passed).plus(restart);
            passed = ready.plus(gateWindow());
            if (isEveryWave || course.awaitsBlock().get(wave)) {
                passed = later(passed, slotAfter(ready, isEveryWave ? minAdvance : 1));
            }
            if (wave == 0) {
                passed = passed.plus(course.soak());
            }
        }
        boolean countsFirstBlock =
                !isEveryWave
                        && (course.hasFirstBlock()
                                || course.awaitsBlock().reversed().stream().skip(1).anyMatch(Boolean::booleanValue));
        int blocks = countsFirstBlock ? Math.max(1, minAdvance - 1) : minAdvance;
        return Duration.between(start, later(passed, slotAfter(ready, blocks)));
    }

    /**
     * Returns the time until a new chain has passed the final gate. All its blocks count, and {@link #slot} is its
     * genesis.
     */
    Duration firstStart(Instant start, Duration untilReady) {
        return Duration.between(
                start,
                later(
                        start.plus(untilReady).plus(gateWindow()),
                        slot.plus(interval.multipliedBy(gates().blocks().minAdvance()))));
    }

    private Duration gateWindow() {
        return Collections.max(
                List.of(
                        gates().handshakes().stableFor().duration(),
                        gates().interval().duration().multipliedBy(gates().samples() - 1L)));
    }

    private Instant afterHold(Instant time) {
        Instant next = slotAfter(time, 1);
        return time.plus(QuorumBudget.holdBeforeSlot(interval)).isAfter(next) ? next : time;
    }

    /** Returns the last of the next {@code count} slots after this time. */
    private Instant slotAfter(Instant time, int count) {
        long past = Math.floorDiv(Duration.between(slot, time).toMillis(), interval.toMillis());
        return slot.plus(interval.multipliedBy(past + count));
    }

    private GatesSpec gates() {
        return spec.rollout().gates();
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
