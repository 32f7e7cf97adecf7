package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the conditions of one status. */
final class Conditions {
    private final List<ConditionResult> findings = new ArrayList<>();

    void yes(ConditionType type, ConditionReason reason, String message) {
        findings.add(new ConditionResult(type.text(), true, reason.text(), message));
    }

    void no(ConditionType type, ConditionReason reason, String message) {
        findings.add(new ConditionResult(type.text(), false, reason.text(), message));
    }

    void unknown(ConditionType type, ConditionReason reason, String message) {
        findings.add(new ConditionResult(type.text(), "Unknown", reason.text(), message));
    }

    List<Condition> list(TimeNetworkStatus previous, @Nullable Long generation, Instant now) {
        return findings.stream()
                .map(result -> result.condition(previous, generation, now))
                .toList();
    }
}
