package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The time after a rollout in which a fault still rolls its change back. */
@ApiBlock
public record ProbationStatus(
        @JsonPropertyDescription(
                        "When the probation ends, if a block has come on schedule and no masternode shows a fault.")
                @SchemaFrom(type = String.class)
                @Required
                Instant until,
        @JsonPropertyDescription("Internal; do not rely on it. A block on schedule has a slot after this time.")
                @SchemaFrom(type = String.class)
                @Required
                Instant afterSlot,
        @JsonPropertyDescription("Hash of the revision that a fault rolls back to.") @Required String previousRevision,
        @JsonPropertyDescription("Image of that revision.") @Required String previousImage,
        @JsonPropertyDescription("Internal; do not rely on it. Hash of each field of that revision, by path.")
                Map<String, String> previousFields,
        @JsonPropertyDescription("Internal; do not rely on it. True if no voter approved payments before the change.")
                boolean paymentsWereStopped,
        @JsonPropertyDescription("A fault that has begun, and that rolls the change back if it lasts.")
                @Nullable SuspectedFault fault,
        @JsonPropertyDescription("When the change passed its probation.") @SchemaFrom(type = String.class)
                @Nullable Instant passedAt) {

    public ProbationStatus {
        requireNonNull(until, "status.stable.probation.until");
        requireNonNull(afterSlot, "status.stable.probation.afterSlot");
        requireNonNull(previousRevision, "status.stable.probation.previousRevision");
        requireNonNull(previousImage, "status.stable.probation.previousImage");
        previousFields = previousFields == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(previousFields));
    }

    /** Returns a copy with this end and this fault, or none. */
    public ProbationStatus with(Instant end, @Nullable SuspectedFault suspected) {
        return new ProbationStatus(
                end,
                afterSlot,
                previousRevision,
                previousImage,
                previousFields,
                paymentsWereStopped,
                suspected,
                passedAt);
    }

    /** Returns a copy that has passed. */
    public ProbationStatus passed(Instant at) {
        return new ProbationStatus(until, afterSlot, previousRevision, previousImage, Map.of(), false, null, at);
    }
}
