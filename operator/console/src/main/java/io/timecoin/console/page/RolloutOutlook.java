package io.timecoin.console.page;

import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.forecast.WaveList;
import java.util.Optional;

/**
 * What lies ahead of a network's rollouts, which the banner and the rollout page must agree on.
 *
 * @param health of a status whose total of waves is the length of the list. The operator counts them when a wave
 *     begins, which is outdated once masternodes go down.
 */
record RolloutOutlook(
        HealthSummary health, WaveList waves, Optional<PendingRollout> pending, Optional<Blockage> blockage) {
    static RolloutOutlook of(NetworkSnapshot snapshot) {

        WaveList waves = WaveList.of(snapshot.network());
        HealthSummary health = withTotal(snapshot.health(), waves);
        return new RolloutOutlook(health, waves, PendingRollout.of(snapshot), Blockage.of(health, snapshot.stopped()));
    }

    private static HealthSummary withTotal(HealthSummary health, WaveList list) {
        return health.activeRollout()
                .filter(_ -> !list.isPending() && !list.waves().isEmpty())
                .map(rollout -> rollout.toBuilder().waves(list.waves().size()).build())
                .map(rollout -> new HealthSummary(health.status().toBuilder().rollout(rollout).build()))
                .orElse(health);
    }
}
