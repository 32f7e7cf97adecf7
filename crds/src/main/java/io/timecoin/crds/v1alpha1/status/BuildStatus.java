package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;

/** The build that a revision ran when it completed, which tells when its tag has moved. */
@ApiBlock
public record BuildStatus(
        @JsonPropertyDescription("Commit that its nodes reported.") @Required String commit,
        @JsonPropertyDescription("Registry digest of the image.") @Required String digest,
        @JsonPropertyDescription("Masternodes that returned with another build, and whose Pods now name this digest.")
                List<String> pinned) {

    public BuildStatus {
        requireNonNull(commit, "status.stable.build.commit");
        requireNonNull(digest, "status.stable.build.digest");
        pinned = pinned == null ? List.of() : List.copyOf(pinned);
    }
}
