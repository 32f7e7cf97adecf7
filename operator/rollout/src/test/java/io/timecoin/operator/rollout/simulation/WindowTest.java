package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rollouts that wait for their time window. The network starts on a Sunday at midnight UTC. */
class WindowTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);

    @Test
    void aRolloutWaitsForItsWindowAndSaysWhenItOpens() {
        Scenario scenario = Scenario.running(within("00:10", "1h", "UTC"));
        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD);

        scenario.run(Duration.ofMinutes(5));

        String opens = "rollout.window, which opens Sun 2026-11-01 00:10 UTC";
        assertThat(scenario.status().phase()).isEqualTo(Phase.RUNNING);
        assertThat(complete(scenario)).isEqualTo("False OutsideWindow: time-node:1.1.0 waits for " + opens);
        assertThat(scenario.status().plan()).hasSize(4);
        assertThat(
                        Forecast.of(
                                        scenario.resource(),
                                        scenario.network.observe(),
                                        scenario.status(),
                                        scenario.network.now(),
                                        false)
                                .held())
                .containsExactly("the waves wait for " + opens);

        scenario.run(Duration.ofMinutes(4)).everySecond().runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().startedAt()).isAfterOrEqualTo("2026-11-01T00:10:00Z");
    }

    @Test
    @Tag("slow")
    void wavesThatTheWindowHasNoTimeForWaitForTheNextOne() {
        TimeNetworkSpec slow =
                Networks.withRollout(
                        within("00:02", "1m", "UTC"),
                        rollout -> rollout.withObject("/gates/handshakes").put("stableFor", "25s"));
        Scenario scenario = Scenario.running(slow);
        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD);

        scenario.run(Duration.ofMinutes(15));

        assertThat(complete(scenario))
                .startsWith("False OutsideWindow: wave ")
                .endsWith(": rollout.window, which opens Mon 2026-11-02 00:02 UTC");
        int waves = scenario.rollout().wave();
        assertThat(waves).isBetween(1, 3);

        scenario.network.advance(Duration.ofHours(23).plusMinutes(40));
        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.rollout().wave()).isEqualTo(4);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isEmpty();
    }

    @Test
    void rollbackIgnoresTheWindow() {
        Scenario scenario = Scenario.running(within("00:01", "1m", "UTC"));
        scenario.network.advance(Duration.ofSeconds(40));
        scenario.upgrade("time-node:1.1.0", Behaviour.NEVER_SYNCS);

        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.network.now()).isAfter("2026-11-01T00:10:00Z");
    }

    @Test
    void haltedNetworkIgnoresTheWindow() {
        Scenario scenario = Scenario.running(within("12:00", "1h", "UTC"));
        scenario.network.names().forEach(scenario.network::stop);
        scenario.run(Duration.ofMinutes(1));

        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.network.now()).isBefore("2026-11-01T12:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "01:00, 1h, UTC, '', Sun 2026-11-01 01:00 UTC",
        "23:00, 30m, UTC, '', Sun 2026-11-01 23:00 UTC",
        "23:00, 30m, UTC, Mon, Mon 2026-11-02 23:00 UTC",
        "00:00, 1h, UTC, Sat, Sat 2026-11-07 00:00 UTC",
        "00:30, 20m, Europe/Berlin, '', Mon 2026-11-02 00:30 Europe/Berlin",
        "23:30, 24h, UTC, Sat, now",
        "23:30, 2h, UTC, Sat, now",
        "23:30, 2h, UTC, Sun, Sun 2026-11-01 23:30 UTC",
        "01:00, 1h, Europe/Berlin, '', now",
    })
    void opens(String start, String duration, String zone, String day, String when) {
        TimeNetworkSpec spec =
                Networks.withRollout(
                        within(start, duration, zone),
                        rollout -> {
                            if (!day.isEmpty()) {
                                rollout.withObject("/window").withArray("/days").add(day);
                            }
                        });
        Scenario scenario = Scenario.running(spec);

        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD).tick();

        assertThat(complete(scenario))
                .isEqualTo(
                        when.equals("now")
                                ? "False InProgress: wave 1/4: start of the wave with free-0"
                                : "False OutsideWindow: time-node:1.1.0 waits for rollout.window,"
                                        + " which opens "
                                        + when);
    }

    private static TimeNetworkSpec within(String start, String duration, String zone) {
        return Networks.withRollout(
                FOUR,
                rollout ->
                        rollout.withObject("/window")
                                .put("start", start)
                                .put("duration", duration)
                                .put("timeZone", zone));
    }

    private static String complete(Scenario scenario) {
        Condition condition =
                scenario.status().conditions().stream()
                        .filter(one -> one.getType().equals("RolloutComplete"))
                        .findFirst()
                        .orElseThrow();
        return "%s %s: %s".formatted(condition.getStatus(), condition.getReason(), condition.getMessage());
    }
}
