package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of evaluating one condition, and is the only place that builds a Kubernetes condition.
 *
 * @param type the condition type
 * @param status True, False or Unknown
 * @param reason in CamelCase
 * @param message the problem, the object, the measured and expected values, and what to do
 */
public record ConditionResult(String type, String status, String reason, String message) {

    /** Creates a result whose status is True or False. */
    public ConditionResult(String type, boolean holds, String reason, String message) {
        this(type, holds ? "True" : "False", reason, message);
    }

    /** Returns a condition that is True. */
    public static ConditionResult yes(ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type.text(), true, reason.text(), message);
    }

    /** Returns a condition that is False. */
    public static ConditionResult no(ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type.text(), false, reason.text(), message);
    }

    /** Returns a condition that is Unknown. */
    public static ConditionResult unknown(
            ConditionType type, ConditionReason reason, String message) {
        return new ConditionResult(type.text(), "Unknown", reason.text(), message);
    }

    /** Returns the stored condition of this type. */
    private Optional<Condition> storedIn(TimeNetworkStatus previous) {
        return previous.conditions().stream()
                .filter(known -> known.getType().equals(type))
                .findFirst();
    }

    /** Whether the stored condition is absent or has another reason. */
    public boolean isNewIn(TimeNetworkStatus previous) {
        return storedIn(previous).filter(known -> known.getReason().equals(reason)).isEmpty();
    }

    /** Builds the condition. By Kubernetes convention, its transition time changes only with its status. */
    public Condition condition(TimeNetworkStatus previous, @Nullable Long generation, Instant now) {
        String since =
                storedIn(previous)
                        .filter(known -> known.getStatus().equals(status))
                        .map(Condition::getLastTransitionTime)
                        .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withObservedGeneration(generation)
                .withLastTransitionTime(since)
                .build();
    }
}
