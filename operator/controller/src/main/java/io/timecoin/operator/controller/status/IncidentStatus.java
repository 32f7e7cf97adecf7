package io.timecoin.operator.controller.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.controller.apply.Incident;
import io.timecoin.operator.rollout.status.ConditionResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds and inspects the status of a network whose reconcile is blocked by an {@link Incident}. */
public final class IncidentStatus {
    private static final List<String> TYPES = List.of("Ready", "Degraded");

    private IncidentStatus() {}

    /** Whether a status reports an incident, which shows as the reason of its Ready condition. */
    public static boolean hasIncident(TimeNetworkStatus status) {
        return status.conditions().stream()
                .filter(known -> "Ready".equals(known.getType()))
                .anyMatch(known ->
                        Stream.of(Incident.Reason.values())
                                .map(Incident.Reason::text)
                                .anyMatch(known.getReason()::equals));
    }

    /** Carries the previous status's incident over into the new one. It is cleared only once a reconcile completes. */
    public static TimeNetworkStatus carryOver(
            TimeNetworkStatus previous, TimeNetworkStatus decided) {
        List<Condition> conditions =
                decided.conditions().stream()
                        .map(next ->
                                previous.conditions().stream()
                                        .filter(_ -> TYPES.contains(next.getType()))
                                        .filter(known -> known.getType().equals(next.getType()))
                                        .findFirst()
                                        .orElse(next))
                        .toList();
        return decided.toBuilder().phase(Phase.DEGRADED).conditions(conditions).build();
    }

    /** Whether a status reports this exact incident. */
    public static boolean reports(TimeNetworkStatus status, Incident incident) {
        return status.conditions().stream()
                .anyMatch(known ->
                        known.getReason().equals(incident.reason().text())
                                && known.getMessage().equals(incident.message()));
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
        String reason = incident.reason().text();
        List<Condition> conditions = new ArrayList<>();
        conditions.add(
                new ConditionResult("Ready", false, reason, incident.message())
                        .condition(previous, generation, now));
        conditions.add(
                new ConditionResult("Degraded", true, reason, incident.message())
                        .condition(previous, generation, now));
        measured.conditions().stream()
                .filter(known -> !TYPES.contains(known.getType()))
                .forEach(conditions::add);
        return measured.toBuilder()
                .observedGeneration(generation)
                .phase(Phase.DEGRADED)
                .conditions(conditions)
                .build();
    }
}
