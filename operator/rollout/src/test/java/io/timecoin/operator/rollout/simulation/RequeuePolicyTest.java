package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rollout is requeued before its next sample if something is due earlier. */
class RequeuePolicyTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final Duration INTERVAL = FOUR.rollout().gates().interval().duration();
    private static final Duration STEP = Duration.ofMillis(100);

    private record Look(String waitingFor, Duration pause) {}

    private final List<Look> looks = upgrade();

    private static List<Look> upgrade() {
        Scenario scenario = Scenario.running(FOUR).upgrade("time-node:1.0.1", Behaviour.GOOD);
        List<Look> looks = new ArrayList<>();
        for (int look = 0; look < 600; look++) {
            Decision decision = scenario.operator.step(scenario.resource());
            looks.add(
                    new Look(
                            String.valueOf(scenario.rollout().waitingFor()),
                            decision.recheckAfter()));
            scenario.network.advance(STEP);
        }
        return looks;
    }

    @ParameterizedTest
    @ValueSource(strings = {"next block", "restart"})
    void waitingWaveIsPolledBetweenSamples(String awaited) {
        assertThat(looks)
                .filteredOn(look -> look.waitingFor().startsWith(awaited))
                .isNotEmpty()
                .allMatch(
                        look -> look.pause().isPositive() && look.pause().compareTo(INTERVAL) < 0);
    }

    @Test
    void unstableWaveIsRequeuedForTheMomentItBecomesStable() {
        assertThat(looks.stream().gather(Gatherers.windowSliding(2)))
                .filteredOn(pair -> isUnstable(pair.getFirst()) && !isUnstable(pair.getLast()))
                .isNotEmpty()
                .allMatch(pair -> pair.getFirst().pause().compareTo(STEP) <= 0);
    }

    private static boolean isUnstable(Look look) {
        return look.waitingFor().startsWith("stability");
    }
}
