package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which rules the chain follows, and which are to come. */
@ApiBlock
public record RulesStatus(
        @JsonPropertyDescription("Number of the rules that the chain follows.") int inForce,
        @JsonPropertyDescription(
                        "Number of the rules that wait to begin, where a node of this network knows any.")
                @Nullable Integer next,
        @JsonPropertyDescription(
                        "Masternodes that have not agreed to them, each by name and the beginning of its node id; 100 at most.")
                List<String> waitingFor) {
    public RulesStatus {
        waitingFor = waitingFor == null ? List.of() : List.copyOf(waitingFor);
    }
}
