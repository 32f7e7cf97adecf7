package io.timecoin.operator.controller.apply;

import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;

/**
 * Describes a problem that blocks the reconcile: nothing is created, replaced or deleted until it is resolved.
 *
 * @param reason one for which {@link ConditionReason#isIncident} holds, or that of a failed reconcile
 * @param message what is wrong with which object, and how to fix it
 */
public record Incident(ConditionReason reason, String message) {
    /** Returns the incident as a False condition. */
    public ConditionResult toCondition(ConditionType type) {
        return ConditionResult.no(type, reason, message);
    }
}
