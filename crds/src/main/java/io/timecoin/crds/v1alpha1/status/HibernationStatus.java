package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;

/** The hibernation state of a network. */
@ApiBlock
public record HibernationStatus(
        @JsonPropertyDescription("Whether the masternodes are stopping, stopped or resuming.") @Required
                HibernationStep step,
        @JsonPropertyDescription("When this step began.") @Required Instant since) {

    public HibernationStatus {
        requireNonNull(step, "status.hibernation.step");
        requireNonNull(since, "status.hibernation.since");
    }
}
