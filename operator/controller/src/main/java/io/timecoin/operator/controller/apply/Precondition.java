package io.timecoin.operator.controller.apply;

import java.util.Optional;

/** A check that writes nothing, so that it can run although an earlier one has failed. */
@FunctionalInterface
public interface Precondition {
    void require() throws IncidentException;

    /** Runs the check, and returns what it has found. */
    default Optional<Incident> violation() {
        try {
            require();
            return Optional.empty();
        } catch (IncidentException e) {
            return Optional.of(e.incident());
        }
    }
}
