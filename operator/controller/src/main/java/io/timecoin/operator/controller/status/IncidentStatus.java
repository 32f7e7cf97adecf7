package io.timecoin.operator.controller.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds and inspects the status of a network whose reconcile is blocked by an {@link Incident}, or has failed. */
public final class IncidentStatus {

    /** The conditions that report an incident. */
    private static final Set<ConditionType> TYPES = Set.of(ConditionType.READY, ConditionType.DEGRADED);

    private IncidentStatus() {}

    /**
     * Whether a status reports an incident, which shows as the reason of its Ready condition, or a failed reconcile.
     */
    public static boolean hasIncident(TimeNetworkStatus status) {
        return !reportedIn(status).isEmpty();
    }

    private static List<Condition> reportedIn(TimeNetworkStatus status) {
        boolean isBlocked =
                ConditionType.READY
                        .findIn(status)
                        .flatMap(ConditionReason::of)
                        .filter(ConditionReason::isIncident)
                        .isPresent();
        return TYPES.stream()
                .flatMap(type -> type.findIn(status).stream())
                .filter(known -> isBlocked || ConditionReason.RECONCILE_FAILED.matches(known))
                .toList();
    }

    /** Carries the previous status's incident over into the new one. It is cleared only once a reconcile completes. */
    public static TimeNetworkStatus carryOver(TimeNetworkStatus previous, TimeNetworkStatus decided) {
        List<Condition> conditions =
                decided.conditions().stream()
                        .map(next ->
                                reportedIn(previous).stream()
                                        .filter(known -> known.getType().equals(next.getType()))
                                        .findFirst()
                                        .orElse(next))
                        .toList();
        return decided.toBuilder().phase(Phase.DEGRADED).conditions(conditions).build();
    }

    /** Whether a status reports this exact incident. */
    public static boolean reports(TimeNetworkStatus status, Incident incident) {
        return status.conditions().stream()
                .filter(incident.reason()::matches)
                .anyMatch(known -> known.getMessage().equals(incident.message()));
    }

    /**
     * Adds the incident to the conditions of the observed status.
     *
     * @param previous the stored status, which supplies the conditions' transition times
     */
    public static TimeNetworkStatus of(
            TimeNetworkStatus previous,
            TimeNetworkStatus measured,
            Incident incident,
            @Nullable Long generation,
            Instant now) {
        Stream<Condition> reported =
                Stream.of(
                                incident.toCondition(ConditionType.READY),
                                ConditionResult.yes(ConditionType.DEGRADED, incident.reason(), incident.message()))
                        .map(result -> result.condition(previous, generation, now));
        Stream<Condition> others =
                measured.conditions().stream().filter(known -> TYPES.stream().noneMatch(type -> type.matches(known)));
        return measured.toBuilder()
                .observedGeneration(generation)
                .phase(Phase.DEGRADED)
                .conditions(Stream.concat(reported, others).toList())
                .build();
    }

    /**
     * Adds a failed reconcile to the stored status. An error may pass with the next retry, so {@code Ready} stays as it
     * was observed; and the spec may not have been applied, so {@code observedGeneration} stays too.
     */
    public static TimeNetworkStatus ofFailure(
            TimeNetworkStatus stored, Incident failure, @Nullable Long generation, Instant now) {
        Condition degraded =
                ConditionResult.yes(ConditionType.DEGRADED, failure.reason(), failure.message())
                        .condition(stored, generation, now);
        Stream<Condition> others = stored.conditions().stream().filter(known -> !ConditionType.DEGRADED.matches(known));
        return stored.toBuilder()
                .phase(Phase.DEGRADED)
                .conditions(Stream.concat(others, Stream.of(degraded)).toList())
                .build();
    }
}
