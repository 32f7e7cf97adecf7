package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;

/** The last block that operator 1.7.0 requested before its slot. No later operator sets it. */
@ApiBlock
public record EarlyBlockStatus(
        @JsonPropertyDescription("Height of that block.") long height,
        @JsonPropertyDescription("When the slot of the chain's next block opens.") @SchemaFrom(type = String.class)
                Instant nextBlockAt) {}
