package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A revision that was stable before the one on probation. */
@ApiBlock
public record FallbackRevision(
        @JsonPropertyDescription("Hash of the revision.") @Required String revision,
        @JsonPropertyDescription("Image of the revision.") @Required String image,
        @JsonPropertyDescription("Internal; do not rely on it. Hash of each field of the revision, by path.")
                Map<String, String> fields,
        @JsonPropertyDescription("The build that ran; absent if the image has no registry digest.")
                @Nullable BuildStatus build) {

    public FallbackRevision {
        requireNonNull(revision, "status.stable.probation.fallbacks[].revision");
        requireNonNull(image, "status.stable.probation.fallbacks[].image");
        fields = fields == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(fields));
    }
}
