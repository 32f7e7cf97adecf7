package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;

/** The point from which the pace of a chain that decides overdue slots is measured. */
@ApiBlock
public record CatchUpStatus(
        @JsonPropertyDescription("When the chain was first seen to catch up.") @SchemaFrom(type = String.class)
                Instant since,
        @JsonPropertyDescription("Slot time of the newest block at that moment.") @SchemaFrom(type = String.class)
                Instant fromBlockTime) {}
