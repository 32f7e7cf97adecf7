package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.RolloutPass;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Chooses the delay before the next reconcile: one gate interval, or less if a wave can progress sooner. */
final class NextLook {
    /** Polls per gate interval while a wave waits for a block that is being decided. */
    private static final int LOOKS_FOR_BLOCK = 5;

    /** Polls per gate interval during a restart. The gates measure from the first poll that finds the wave ready. */
    private static final int LOOKS_FOR_RESTART = 2;

    private NextLook() {}

    /** Returns the delay, which is at most one gate interval. */
    static Duration after(RolloutPass pass) {
        Duration interval = pass.input().spec().rollout().gates().interval().duration();
        return untilDue(pass, interval)
                .filter(left -> left.isPositive() && left.compareTo(interval) < 0)
                .orElse(interval);
    }

    private static Optional<Duration> untilDue(RolloutPass pass, Duration interval) {
        if (waitsForBlock(pass)) {
            Duration untilSlot = Budget.untilNextBlock(pass).orElseThrow();
            return Optional.of(
                    (untilSlot.isPositive() ? untilSlot : Duration.ZERO)
                            .plus(interval.dividedBy(LOOKS_FOR_BLOCK)));
        }
        Optional<GateBaseline> baseline = pass.active().map(RolloutStatus::baseline);
        if (baseline.isPresent()) {
            return Optional.of(untilStable(pass, baseline.get()));
        }
        return wave(pass)
                .findAny()
                .filter(_ -> !pass.input().spec().rollout().paused())
                .map(_ -> interval.dividedBy(LOOKS_FOR_RESTART));
    }

    /** Whether a wave delays a restart until the next block. */
    private static boolean waitsForBlock(RolloutPass pass) {
        return wave(pass).anyMatch(one -> !one.isAssigned(pass.target().id()))
                && Budget.isBlockDue(pass);
    }

    /** Returns the time until the baseline and the wave's newest connection are old enough for the stability gate. */
    private static Duration untilStable(RolloutPass pass, GateBaseline baseline) {
        Duration undisturbed =
                wave(pass)
                        .flatMap(
                                one -> pass.network().connections().youngestOf(one.name()).stream())
                        .reduce(
                                Duration.between(baseline.at(), pass.now()),
                                BinaryOperator.minBy(Duration::compareTo));
        return pass.input()
                .spec()
                .rollout()
                .gates()
                .handshakes()
                .stableFor()
                .duration()
                .minus(undisturbed);
    }

    private static Stream<Masternode> wave(RolloutPass pass) {
        return pass.active().stream()
                .flatMap(rollout -> rollout.upgrading().stream())
                .flatMap(name -> pass.network().find(name).stream());
    }
}
