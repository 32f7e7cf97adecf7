package io.timecoin.operator.controller.storage;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.timecoin.operator.controller.observe.ObjectEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out why an expansion that the API server has accepted does not finish. */
record ResizeFailures(ObjectEvents events) {
    /** The condition of a claim whose expansion the provider has refused for good. */
    private static final String REFUSED = "ControllerResizeError";

    /** Conditions of a claim whose expansion the provider or the host has failed. */
    private static final Set<String> ERRORS = Set.of(REFUSED, "NodeResizeError");

    /** An expansion usually ends within this time, also after an error that passes. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The most characters of a provider's error that are quoted; a condition quotes several. */
    private static final int MAX_ERROR = 400;

    /** Returns the provider's or the host's error, in one line. */
    Optional<String> of(PersistentVolumeClaim claim, Instant now) {
        return condition(claim, ERRORS)
                .map(error -> Objects.requireNonNullElse(error.getMessage(), error.getType()))
                .or(() -> retriedError(claim, now))
                .map(message -> message.strip().replaceAll("\\s+", " "))
                .map(line -> line.length() > MAX_ERROR ? line.substring(0, MAX_ERROR) + "…" : line);
    }

    /**
     * Whether Kubernetes would try a lower request. After any other error, the provider may have expanded the volume
     * already, so the resizer keeps trying the size that it began with.
     */
    static boolean wouldTryLowerSize(PersistentVolumeClaim claim) {
        return condition(claim, Set.of(REFUSED)).isPresent();
    }

    /** The resizer sets no condition for an error that it expects to pass, which some drivers return for a quota. */
    private Optional<String> retriedError(PersistentVolumeClaim claim, Instant now) {
        return condition(claim, Set.of("Resizing"))
                .map(PersistentVolumeClaimCondition::getLastTransitionTime)
                .map(Instant::parse)
                .filter(since -> since.plus(PATIENCE).isBefore(now))
                .flatMap(since ->
                        events.latest(
                                claim,
                                event ->
                                        "VolumeResizeFailed".equals(event.getReason())
                                                && !ObjectEvents.time(event).isBefore(since)))
                .map(Event::getMessage);
    }

    private static Optional<PersistentVolumeClaimCondition> condition(PersistentVolumeClaim claim, Set<String> types) {
        return Stream.ofNullable(claim.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> types.contains(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }
}
