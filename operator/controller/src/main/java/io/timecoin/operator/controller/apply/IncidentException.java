package io.timecoin.operator.controller.apply;

import io.timecoin.operator.rollout.status.ConditionReason;
import java.io.Serial;

/** Aborts a reconcile because of an {@link Incident}. */
public final class IncidentException extends Exception {
    @Serial private static final long serialVersionUID = 1L;

    private final transient Incident incident;

    public IncidentException(ConditionReason reason, String message) {
        super(message);
        this.incident = new Incident(reason, message);
    }

    public Incident incident() {
        return incident;
    }
}
