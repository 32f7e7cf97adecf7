package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A fault during a probation that has not lasted for long enough to fail the change. */
@ApiBlock
public record SuspectedFault(
        @JsonPropertyDescription("What is wrong.") @Required String message,
        @JsonPropertyDescription("When it began.") @SchemaFrom(type = String.class) @Required Instant since,
        @JsonPropertyDescription("Since when it has stopped blocks or payments.") @SchemaFrom(type = String.class)
                @Nullable Instant outageSince,
        @JsonPropertyDescription(
                        "Internal; do not rely on it. When it was last seen. After a long gap, it counts as new.")
                @SchemaFrom(type = String.class)
                @Required
                Instant seenAt) {

    public SuspectedFault {
        requireNonNull(message, "status.stable.probation.fault.message");
        requireNonNull(since, "status.stable.probation.fault.since");
        requireNonNull(seenAt, "status.stable.probation.fault.seenAt");
    }
}
