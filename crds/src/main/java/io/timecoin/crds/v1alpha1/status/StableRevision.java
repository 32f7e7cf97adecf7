package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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

    /** Returns the IDs of the revisions that faults would still roll back to, whose templates must be kept. */
    public List<String> fallbacks() {
        return probation == null ? List.of() : probation.fallbacks().stream().map(FallbackRevision::revision).toList();
    }
}
