package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rollout is requeued before its next sample if something is due earlier. */
class RequeuePolicyTest {
    private static final TimeNetworkSpec FOUR =
            Networks.withRollout(
                    Networks.spec(Networks.FOUR),
                    rollout -> rollout.withObject("/gates").put("interval", "2s").put("samples", 2));
    private static final Duration INTERVAL = FOUR.rollout().gates().interval().duration();
    private static final Duration STEP = Duration.ofMillis(100);

    private record Look(String waitingFor, Duration pause) {}

    /** Begins just before a slot. */
    private static List<Look> upgrade(String blockInterval) {
        TimeNetworkSpec spec =
                Networks.edit(FOUR, tree -> tree.withObject("/chain").put("blockInterval", blockInterval));
        Scenario scenario = Scenario.running(spec);
        Instant slot = scenario.network.nextSlot().plus(spec.chain().blockInterval().duration());
        scenario.network.advance(Duration.between(scenario.network.now(), slot).minusMillis(500));
        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD);
        List<Look> looks = new ArrayList<>();
        for (int look = 0; look < 600; look++) {
            Decision decision = scenario.operator.step(scenario.resource());
            looks.add(new Look(String.valueOf(scenario.rollout().waitingFor()), decision.recheckAfter()));
            scenario.network.advance(STEP);
        }
        return looks;
    }

    @ParameterizedTest
    @ValueSource(strings = {"next block", "restart"})
    void waitingWaveIsPolledBetweenSamples(String awaited) {
        assertThat(upgrade("3s"))
                .filteredOn(look -> look.waitingFor().startsWith(awaited))
                .isNotEmpty()
                .allMatch(look -> look.pause().isPositive() && look.pause().compareTo(INTERVAL) < 0)
                .anyMatch(look -> look.pause().compareTo(INTERVAL.dividedBy(2)) < 0);
    }

    @Test
    void withTwoSecondBlocksNoWaveWaitsForASlot() {
        assertThat(upgrade("2s")).noneMatch(look -> look.waitingFor().startsWith("next block"));
    }

    @Test
    void unstableWaveIsRequeuedForTheMomentItBecomesStable() {
        assertThat(upgrade("2s").stream().gather(Gatherers.windowSliding(2)))
                .filteredOn(pair -> isUnstable(pair.getFirst()) && !isUnstable(pair.getLast()))
                .isNotEmpty()
                .allMatch(pair -> pair.getFirst().pause().compareTo(STEP) <= 0);
    }

    private static boolean isUnstable(Look look) {
        return look.waitingFor().startsWith("stability");
    }
}
