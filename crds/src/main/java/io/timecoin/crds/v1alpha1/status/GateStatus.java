package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** The result of one gate at the last sample. */
@ApiBlock
public record GateStatus(
        @JsonPropertyDescription("Name of the gate, such as handshakes.") @Required String name,
        @JsonPropertyDescription("Whether the gate passes.") boolean passed,
        @JsonPropertyDescription("Why it does not pass: the masternode, and the measured and required values.")
                @Nullable String message) {

    public GateStatus {
        requireNonNull(name, "status.rollout.gates[].name");
    }
}
