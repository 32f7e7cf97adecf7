package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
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
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Height of the chain when the time was over. One more block must come.")
                @Nullable Long afterHeight,
        @JsonPropertyDescription(
                        "The revision that a fault rolls back to, and then those that it replaced during their own probation.")
                List<FallbackRevision> fallbacks,
        @JsonPropertyDescription("Internal; do not rely on it. Restarts of each masternode before the probation.")
                Map<String, Integer> earlierRestarts,
        @JsonPropertyDescription("Internal; do not rely on it. True if no voter approved payments before the change.")
                boolean paymentsWereStopped,
        @JsonPropertyDescription("A fault that has begun, and that rolls the change back if it lasts.")
                @Nullable SuspectedFault fault,
        @JsonPropertyDescription("When the change passed its probation.") @SchemaFrom(type = String.class)
                @Nullable Instant passedAt) {

    public ProbationStatus {
        requireNonNull(until, "status.stable.probation.until");
        requireNonNull(afterSlot, "status.stable.probation.afterSlot");
        fallbacks = fallbacks == null ? List.of() : List.copyOf(fallbacks);
        earlierRestarts =
                earlierRestarts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(earlierRestarts));
    }

    /** Returns a copy with this end, this height at the end, and this fault. */
    public ProbationStatus with(Instant end, @Nullable Long height, @Nullable SuspectedFault suspected) {
        return new ProbationStatus(
                end, afterSlot, height, fallbacks, earlierRestarts, paymentsWereStopped, suspected, passedAt);
    }

    /** Returns a copy that has passed. */
    public ProbationStatus passed(Instant at) {
        return new ProbationStatus(until, afterSlot, null, List.of(), Map.of(), false, null, at);
    }
}
