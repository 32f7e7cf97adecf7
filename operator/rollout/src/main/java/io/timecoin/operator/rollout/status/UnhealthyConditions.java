package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.List;

/** Selects the conditions that need a user's attention. */
public final class UnhealthyConditions {
    /** Ignored, because it is always false on a single-node cluster. */
    private static final String SPREAD = "MasternodesSpread";

    private UnhealthyConditions() {}

    /** Returns the unhealthy conditions, in the order of the status. */
    public static List<Condition> of(TimeNetworkStatus status) {
        return status.conditions().stream().filter(condition -> !isHealthy(condition)).toList();
    }

    private static boolean isHealthy(Condition condition) {
        if (Kstatus.isSummary(condition) || SPREAD.equals(condition.getType())) {
            return true;
        }
        if (ConditionReason.PEER_FLAPPING.text().equals(condition.getReason())) {
            return false;
        }
        boolean isOfTrouble = ConditionType.DEGRADED.text().equals(condition.getType());
        return (isOfTrouble ? "False" : "True").equals(condition.getStatus());
    }
}
