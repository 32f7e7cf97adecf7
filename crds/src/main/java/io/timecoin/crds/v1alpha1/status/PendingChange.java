package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;

/** The effects, other than its waves, that a pending change will have when a paused network resumes. */
@ApiBlock
public record PendingChange(
        @JsonPropertyDescription("Masternodes to create.") List<String> made,
        @JsonPropertyDescription("Running masternodes to restart.") List<String> restarted,
        @JsonPropertyDescription("Masternodes to deregister and remove.") List<String> removed,
        @JsonPropertyDescription("Fault tolerance at the start of each wave of status.plan.") List<Integer> spare,
        @JsonPropertyDescription("Estimated duration in seconds.") long seconds,
        @JsonPropertyDescription("Manual steps required first.") List<String> held,
        @JsonPropertyDescription("Effects that cannot be rolled back.") List<String> permanent) {
    public PendingChange {
        made = made == null ? List.of() : List.copyOf(made);
        restarted = restarted == null ? List.of() : List.copyOf(restarted);
        removed = removed == null ? List.of() : List.copyOf(removed);
        spare = spare == null ? List.of() : List.copyOf(spare);
        held = held == null ? List.of() : List.copyOf(held);
        permanent = permanent == null ? List.of() : List.copyOf(permanent);
    }
}
