package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** Counts the network's masternodes by observed state. */
@ApiBlock
public record MasternodeCounts(
        @JsonPropertyDescription("Number of masternodes in the spec.") int desired,
        @JsonPropertyDescription("Number of ready masternodes.") int ready,
        @JsonPropertyDescription("Number of masternodes that take part in consensus.") int live,
        @JsonPropertyDescription("Number of active masternodes, as reported by the nodes.") int active,
        @JsonPropertyDescription("Number of masternodes that run the desired revision.") int upgraded,
        @JsonPropertyDescription("Ready of desired, such as 4/4.") @Nullable String summary) {}
