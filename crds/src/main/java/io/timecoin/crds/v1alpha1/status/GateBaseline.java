package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;

/** The counter values from which gates measure, taken when a wave became ready or was last disrupted. */
@ApiBlock
public record GateBaseline(
        @JsonPropertyDescription("When the baseline was taken.") @SchemaFrom(type = String.class) @Required Instant at,
        @JsonPropertyDescription("Height of the network.") long height,
        @JsonPropertyDescription("Missed slots, including those whose block was already late.") long missedSlots,
        @JsonPropertyDescription("Completed handshakes of the gated masternodes.") long handshakes,
        @JsonPropertyDescription("Failed handshakes of the gated masternodes.") long failedHandshakes) {

    public GateBaseline {
        requireNonNull(at, "status.rollout.baseline.at");
    }
}
