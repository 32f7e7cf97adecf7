package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The hold of a rollout at its canaries. */
@ApiBlock
public record HoldStatus(
        @JsonPropertyDescription("When the soak ends. Time in which the rollout is paused does not count.")
                @SchemaFrom(type = String.class)
                @Required
                Instant soakUntil,
        @JsonPropertyDescription("When the hold began, plus the time in which the rollout was paused.")
                @SchemaFrom(type = String.class)
                @Required
                Instant since,
        @JsonPropertyDescription("When the rollout continued.") @SchemaFrom(type = String.class)
                @Nullable Instant promotedAt) {

    public HoldStatus {
        requireNonNull(soakUntil, "status.rollout.hold.soakUntil");
        requireNonNull(since, "status.rollout.hold.since");
    }
}
