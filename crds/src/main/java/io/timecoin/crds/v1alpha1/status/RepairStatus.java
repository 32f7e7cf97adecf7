package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** The status of a data repair on a hibernated masternode. */
@ApiBlock
public record RepairStatus(
        @JsonPropertyDescription("Value of the time-coin.io/repair annotation, such as gold-0 verify.") @Required
                String request,
        @JsonPropertyDescription("Progress of the repair.") @Required RepairStep step,
        @JsonPropertyDescription("What it waits for, or how it ended.") @Nullable String message) {

    public RepairStatus {
        requireNonNull(request, "status.repair.request");
        requireNonNull(step, "status.repair.step");
    }
}
