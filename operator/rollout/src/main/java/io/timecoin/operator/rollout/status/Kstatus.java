package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the {@code Reconciling} and {@code Stalled} conditions, which kstatus and therefore Flux read. They summarize
 * the other conditions. By kstatus convention each is present only while it is true, and never both.
 */
public final class Kstatus {
    static final String RECONCILING = "Reconciling";
    static final String STALLED = "Stalled";

    /** Reasons of {@code Degraded} that need not fail a pipeline: the chain continues, or they are transient. */
    private static final Set<String> TOLERATED =
            Set.of(
                    ConditionReason.MASTERNODES_DOWN.text(),
                    ConditionReason.MASTERNODES_HALTED.text(),
                    "PredecessorGoing");

    /** Reasons for which a rollout or scaling stays unfinished without manual action. */
    private static final Set<String> STALLED_REASONS =
            Stream.of(
                            ConditionReason.ROLLED_BACK,
                            ConditionReason.FAILED,
                            ConditionReason.ADMISSION_CLOSED,
                            ConditionReason.UNCONFIRMED,
                            ConditionReason.LEAVE_REFUSED,
                            ConditionReason.COLLATERAL_MISSING)
                    .map(ConditionReason::text)
                    .collect(Collectors.toUnmodifiableSet());

    private Kstatus() {}

    /**
     * Returns the status with a new summary condition, which replaces any existing one.
     *
     * @param previous the stored status, which supplies the summary's transition time
     */
    public static TimeNetworkStatus addTo(
            TimeNetworkStatus status, TimeNetworkStatus previous, Instant now) {
        Optional<Condition> summary =
                stalled(status)
                        .map(cause -> summaryOf(STALLED, cause))
                        .or(() -> reconciling(status).map(cause -> summaryOf(RECONCILING, cause)))
                        .map(result ->
                                result.condition(previous, status.observedGeneration(), now));
        Stream<Condition> others = status.conditions().stream().filter(one -> !isSummary(one));
        return status.toBuilder()
                .conditions(Stream.concat(others, summary.stream()).toList())
                .build();
    }

    /** Whether the condition only repeats another one. */
    static boolean isSummary(Condition condition) {
        return RECONCILING.equals(condition.getType()) || STALLED.equals(condition.getType());
    }

    private static Optional<Condition> stalled(TimeNetworkStatus status) {
        return find(status, ConditionType.DEGRADED)
                .filter(degraded -> isTrue(degraded) && !TOLERATED.contains(degraded.getReason()))
                .or(() ->
                        unfinished(status)
                                .filter(one -> STALLED_REASONS.contains(one.getReason()))
                                .findFirst());
    }

    private static Optional<Condition> reconciling(TimeNetworkStatus status) {
        return unfinished(status)
                .findFirst()
                .or(() ->
                        find(status, ConditionType.READY)
                                .filter(ready -> !isTrue(ready) || status.phase() == Phase.WAKING))
                .filter(_ -> status.phase() != Phase.HIBERNATED);
    }

    private static Stream<Condition> unfinished(TimeNetworkStatus status) {
        return Stream.of(ConditionType.ROLLOUT_COMPLETE, ConditionType.SCALED)
                .flatMap(type -> find(status, type).stream())
                .filter(one -> !isTrue(one));
    }

    private static ConditionResult summaryOf(String type, Condition cause) {
        return new ConditionResult(type, true, cause.getReason(), cause.getMessage());
    }

    private static Optional<Condition> find(TimeNetworkStatus status, ConditionType type) {
        return status.conditions().stream()
                .filter(one -> type.text().equals(one.getType()))
                .findFirst();
    }

    private static boolean isTrue(Condition condition) {
        return "True".equals(condition.getStatus());
    }
}
