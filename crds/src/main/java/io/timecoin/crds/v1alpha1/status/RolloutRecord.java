package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.TimeSpan;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An entry in the rollout history. */
@ApiBlock
public record RolloutRecord(
        @JsonPropertyDescription("Revision that was rolled out.") @Required String revision,
        @JsonPropertyDescription("Image of the revision.") @Required String image,
        @JsonPropertyDescription("Outcome of the rollout.") @Required RolloutOutcome outcome,
        @JsonPropertyDescription("Why it did not complete.") @Nullable String reason,
        @JsonPropertyDescription("When the rollout started.") @SchemaFrom(type = String.class)
                @Nullable Instant startedAt,
        @JsonPropertyDescription("Duration of the rollout.") @Nullable TimeSpan duration,
        @JsonPropertyDescription("Number of waves.") int waves,
        @JsonPropertyDescription("Slots missed during the rollout.") long missedSlots,
        @JsonPropertyDescription(
                        "Newest rule set that the image knows. Once the chain follows a newer one, the image is refused.")
                @Nullable Integer rules) {

    public RolloutRecord {
        requireNonNull(revision, "status.history.revision");
        requireNonNull(image, "status.history.image");
        requireNonNull(outcome, "status.history.outcome");
    }

    /** Returns a copy with the newest rule set that the image supports. */
    public RolloutRecord withRules(int newest) {
        return new RolloutRecord(revision, image, outcome, reason, startedAt, duration, waves, missedSlots, newest);
    }
}
