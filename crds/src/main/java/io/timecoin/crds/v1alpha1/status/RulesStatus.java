package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The active rule set and any pending protocol upgrade. */
@ApiBlock
public record RulesStatus(
        @JsonPropertyDescription("The active rule set.") int inForce,
        @JsonPropertyDescription("The pending rule set, if a node of this network supports one.")
                @Nullable Integer next,
        @JsonPropertyDescription(
                        "Up to 100 masternodes that have not signalled the pending rule set, by name and node ID prefix.")
                List<String> waitingFor,
        @JsonPropertyDescription(
                        "Up to 100 payments that keep rule set 4 waiting, because their owners have signed conflicting ones. Name them in spec.forgetPayments.")
                List<String> contestedPayments) {
    public RulesStatus {
        waitingFor = waitingFor == null ? List.of() : List.copyOf(waitingFor);
        contestedPayments = contestedPayments == null ? List.of() : List.copyOf(contestedPayments);
    }
}
