package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.List;

/** Selects the conditions that need a user's attention. */
public final class UnhealthyConditions {

    private UnhealthyConditions() {}

    /** Returns the unhealthy conditions, in the order of the status. */
    public static List<Condition> of(TimeNetworkStatus status) {
        return status.conditions().stream().filter(condition -> !isHealthy(condition)).toList();
    }

    /**
     * Returns the conditions that name a risk rather than a fault. They never make a network unhealthy, because {@code
     * MasternodesSpread} is always False on a single-node cluster.
     */
    public static List<Condition> warnings(TimeNetworkStatus status) {
        return ConditionType.MASTERNODES_SPREAD
                .findIn(status)
                .filter(ConditionStatus.FALSE::matches)
                .stream()
                .toList();
    }

    private static boolean isHealthy(Condition condition) {
        if (Kstatus.isSummary(condition) || ConditionType.MASTERNODES_SPREAD.matches(condition)) {
            return true;
        }
        if (ConditionReason.PEER_FLAPPING.matches(condition)) {
            return false;
        }
        ConditionStatus healthy =
                ConditionType.DEGRADED.matches(condition)
                        ? ConditionStatus.FALSE
                        : ConditionStatus.TRUE;
        return healthy.matches(condition);
    }
}
