package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;

/** The three states of a Kubernetes condition. */
public enum ConditionStatus {
    TRUE("True"),
    FALSE("False"),
    UNKNOWN("Unknown");

    private final String text;

    ConditionStatus(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** Whether the condition has this status. */
    public boolean matches(Condition condition) {
        return text.equals(condition.getStatus());
    }
}
