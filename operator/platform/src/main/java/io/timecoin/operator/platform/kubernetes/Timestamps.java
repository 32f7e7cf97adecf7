package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses the times that Kubernetes objects and state files hold as text. */
public final class Timestamps {
    private Timestamps() {}

    /** Returns the creation time of an object that the API server has stored. */
    public static Instant createdAt(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }

    /** Parses the time in an annotation or a file, which anybody may have edited; empty if it is damaged. */
    public static Optional<Instant> parse(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException damaged) {
            return Optional.empty();
        }
    }
}
