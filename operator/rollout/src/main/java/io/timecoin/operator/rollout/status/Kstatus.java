package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds the {@code Reconciling} and {@code Stalled} conditions, which kstatus and therefore Flux read. They summarize
 * the other conditions. By kstatus convention each is present only while it is true, and never both.
 */
public final class Kstatus {

    /** Reasons of {@code Degraded} that need not fail a pipeline: the chain continues, or they are transient. */
    private static final Set<ConditionReason> TOLERATED =
            Set.of(
                    ConditionReason.MASTERNODES_DOWN,
                    ConditionReason.MASTERNODES_HALTED,
                    ConditionReason.SIDECAR_NOT_READY,
                    ConditionReason.PREDECESSOR_GOING,
                    ConditionReason.RECONCILE_FAILED);

    /** Reasons for which a rollout or scaling stays unfinished without manual action. */
    private static final Set<ConditionReason> STALLED_REASONS =
            Set.of(
                    ConditionReason.ROLLED_BACK,
                    ConditionReason.FAILED,
                    ConditionReason.PROGRESS_DEADLINE_EXCEEDED,
                    ConditionReason.ADMISSION_CLOSED,
                    ConditionReason.UNCONFIRMED,
                    ConditionReason.LEAVE_REFUSED,
                    ConditionReason.REVISION_MISSING,
                    ConditionReason.INVALID_ADDRESS,
                    ConditionReason.COLLATERAL_MISSING);

    private Kstatus() {}

    /**
     * Returns the status with a new summary condition, which replaces any existing one.
     *
     * @param previous the stored status, which supplies the summary's transition time
     */
    public static TimeNetworkStatus addTo(TimeNetworkStatus status, TimeNetworkStatus previous, Instant now) {
        Optional<Condition> stalled = stalled(status);
        ConditionType type = stalled.isPresent() ? ConditionType.STALLED : ConditionType.RECONCILING;
        String since = ConditionResult.transitionTime(type, ConditionStatus.TRUE, previous, now);
        Optional<Condition> summary =
                stalled.or(() -> reconciling(status))
                        .map(cause ->
                                new ConditionBuilder(cause)
                                        .withType(type.text())
                                        .withStatus(ConditionStatus.TRUE.text())
                                        .withObservedGeneration(status.observedGeneration())
                                        .withLastTransitionTime(since)
                                        .build());
        Stream<Condition> others = status.conditions().stream().filter(one -> !isSummary(one));
        return status.toBuilder().conditions(Stream.concat(others, summary.stream()).toList()).build();
    }

    /** Whether the condition only repeats another one. */
    static boolean isSummary(Condition condition) {
        return ConditionType.RECONCILING.matches(condition) || ConditionType.STALLED.matches(condition);
    }

    private static Optional<Condition> stalled(TimeNetworkStatus status) {
        return ConditionType.DEGRADED
                .findIn(status)
                .filter(degraded -> isTrue(degraded) && !hasReason(degraded, TOLERATED))
                .or(() -> unfinished(status).filter(one -> hasReason(one, STALLED_REASONS)).findFirst());
    }

    private static Optional<Condition> reconciling(TimeNetworkStatus status) {
        return unfinished(status)
                .findFirst()
                .or(() ->
                        ConditionType.READY
                                .findIn(status)
                                .filter(ready -> !isTrue(ready) || status.phase() == Phase.WAKING))
                .filter(_ -> status.phase() != Phase.HIBERNATED);
    }

    private static Stream<Condition> unfinished(TimeNetworkStatus status) {
        return Stream.of(ConditionType.ROLLOUT_COMPLETE, ConditionType.SCALED)
                .flatMap(type -> type.findIn(status).stream())
                .filter(one -> !isTrue(one));
    }

    private static boolean hasReason(Condition condition, Set<ConditionReason> reasons) {
        return ConditionReason.of(condition).filter(reasons::contains).isPresent();
    }

    private static boolean isTrue(Condition condition) {
        return ConditionStatus.TRUE.matches(condition);
    }
}
