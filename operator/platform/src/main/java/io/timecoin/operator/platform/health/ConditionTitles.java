package io.timecoin.operator.platform.health;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.Map;
import java.util.Objects;

/** Headings of unhealthy conditions, whose type alone would read as the opposite. */
public final class ConditionTitles {
    private static final Map<ConditionType, String> TITLES =
            Map.ofEntries(
                    Map.entry(ConditionType.READY, "Not ready"),
                    Map.entry(ConditionType.BLOCKS_ADVANCING, "No new blocks"),
                    Map.entry(ConditionType.PAYMENTS_FINAL, "No final payments"),
                    Map.entry(ConditionType.HANDSHAKES_HEALTHY, "Connection problems"),
                    Map.entry(ConditionType.VERSIONS_MATCH, "Versions not confirmed equal"),
                    Map.entry(ConditionType.ROLLOUT_COMPLETE, "Rollout incomplete"),
                    Map.entry(ConditionType.SCALED, "Scaling incomplete"),
                    Map.entry(ConditionType.SEATED, "No seat"),
                    Map.entry(ConditionType.FAULT_TOLERANT, "No fault tolerance"),
                    Map.entry(ConditionType.DEGRADED, "Degraded"),
                    Map.entry(ConditionType.REWARDS_SPENDABLE, "Rewards are lost"),
                    Map.entry(ConditionType.MONITORED, "Not monitored"),
                    Map.entry(ConditionType.DISK_SPACE_AVAILABLE, "Low disk space"),
                    Map.entry(ConditionType.PROTOCOL_UPGRADABLE, "Protocol upgrade waits"),
                    Map.entry(ConditionType.BACKED_UP, "No current backup"),
                    Map.entry(ConditionType.BACKUP_CURRENT, "Backup lags"),
                    Map.entry(ConditionType.MASTERNODES_SPREAD, "Single point of failure"));

    private ConditionTitles() {}

    /** Returns the heading of a condition that needs attention. One without a heading shows its reason. */
    public static String of(Condition condition) {
        if (ConditionReason.CATCHING_UP.matches(condition)) {
            return "Catching up";
        }
        return ConditionType.of(condition)
                .map(TITLES::get)
                .orElse(Objects.requireNonNullElse(condition.getReason(), condition.getType()));
    }
}
