package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The status of the masternode that is joining or leaving. Only one does so at a time. */
@ApiBlock
public record ScalingStatus(
        @JsonPropertyDescription("Name of the masternode.") @Required String masternode,
        @JsonPropertyDescription("Current scaling step.") @Required ScalingStep step,
        @JsonPropertyDescription("When the step began.") @Required Instant since,
        @JsonPropertyDescription("What the step is waiting for.") @Nullable String waitingFor) {

    public ScalingStatus {
        requireNonNull(masternode, "status.scaling.masternode");
        requireNonNull(step, "status.scaling.step");
        requireNonNull(since, "status.scaling.since");
    }
}
