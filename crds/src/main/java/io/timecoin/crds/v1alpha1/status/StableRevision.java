package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The revision that a rollback returns to: the last whose rollout completed. */
@ApiBlock
public record StableRevision(
        @JsonPropertyDescription("Hash of the revision.") @Required String revision,
        @JsonPropertyDescription("Image of the revision.") @Required String image,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. Hash of each field of the revision, by path. A rollout compares the spec with these to name what changed.")
                Map<String, String> fields,
        @JsonPropertyDescription("The probation of this revision; absent if it had none.")
                @Nullable ProbationStatus probation,
        @JsonPropertyDescription("The build that ran; absent if the image has no registry digest.")
                @Nullable BuildStatus build) {

    public StableRevision {
        requireNonNull(revision, "status.stable.revision");
        requireNonNull(image, "status.stable.image");
        fields = fields == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /** Creates a revision without a probation or a build. */
    public StableRevision(String revision, String image, Map<String, String> fields) {
        this(revision, image, fields, null, null);
    }

    /** Returns the ID of the revision that a fault would still roll back to, whose templates must be kept. */
    public Optional<String> fallback() {
        return Optional.ofNullable(probation)
                .filter(known -> known.passedAt() == null)
                .map(ProbationStatus::previousRevision);
    }
}
