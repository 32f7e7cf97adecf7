package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The check of a rollout's image and settings before its first wave. */
@ApiBlock
public record PreflightStatus(
        @JsonPropertyDescription("State of the preflight.") @Required PreflightStep step,
        @JsonPropertyDescription("Pools whose settings are checked.") List<String> pools,
        @JsonPropertyDescription("When the preflight began.") @SchemaFrom(type = String.class) @Required Instant since,
        @JsonPropertyDescription("Why it failed or was skipped, or the pull that it waits for.")
                @Nullable String message,
        @JsonPropertyDescription(
                        "The stable revision, if it is checked for a restart that was requested after the rollout's revision had failed.")
                @Nullable String revision) {

    public PreflightStatus {
        requireNonNull(step, "status.rollout.preflight.step");
        requireNonNull(since, "status.rollout.preflight.since");
        pools = pools == null ? List.of() : List.copyOf(pools);
    }
}
