package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;

/** The voting seats of an open chain from rule set 3 on, and the masternodes that have none. */
@ApiBlock
public record SeatsStatus(
        @JsonPropertyDescription("Number of seats that this network's masternodes hold.") int held,
        @JsonPropertyDescription("Number of registered masternodes without a seat, of all owners.") int standbys,
        @JsonPropertyDescription("Number of other owners' live standbys that this network does not endorse.")
                int unendorsed,
        @JsonPropertyDescription("Up to 50 standbys: this network's first, then those it endorses, then live ones.")
                List<StandbyStatus> waiting) {

    public SeatsStatus {
        waiting = waiting == null ? List.of() : List.copyOf(waiting);
    }
}
