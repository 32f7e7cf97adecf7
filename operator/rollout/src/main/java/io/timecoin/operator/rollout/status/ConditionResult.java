package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of evaluating one condition.
 *
 * @param message the problem, the object, the measured and expected values, and what to do
 */
public record ConditionResult(ConditionType type, ConditionStatus status, ConditionReason reason, String message) {

    public static ConditionResult yes(ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type, ConditionStatus.TRUE, reason, message);
    }

    public static ConditionResult no(ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type, ConditionStatus.FALSE, reason, message);
    }

    public static ConditionResult unknown(ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type, ConditionStatus.UNKNOWN, reason, message);
    }

    /** Whether the stored condition is absent or has another reason. */
    public boolean isNewIn(TimeNetworkStatus previous) {
        return type.findIn(previous).filter(reason::matches).isEmpty();
    }

    /** Builds the Kubernetes condition. */
    public Condition condition(TimeNetworkStatus previous, @Nullable Long generation, Instant now) {
        return new ConditionBuilder()
                .withType(type.text())
                .withStatus(status.text())
                .withReason(reason.text())
                .withMessage(message)
                .withObservedGeneration(generation)
                .withLastTransitionTime(transitionTime(type, status, previous, now))
                .build();
    }

    /** By Kubernetes convention, a condition's transition time changes only with its status. */
    static String transitionTime(ConditionType type, ConditionStatus status, TimeNetworkStatus previous, Instant now) {
        return type.findIn(previous)
                .filter(status::matches)
                .map(Condition::getLastTransitionTime)
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
