package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** The status of a registered masternode without a seat, from any owner. */
@ApiBlock
public record StandbyStatus(
        @JsonPropertyDescription("Node ID, 64 hex digits.") @Required String nodeId,
        @JsonPropertyDescription("Name of the masternode; not unique across owners.") @Nullable String name,
        @JsonPropertyDescription("Whether it belongs to this network.") boolean here,
        @JsonPropertyDescription("Whether this network's nodes see it follow the chain.") boolean live,
        @JsonPropertyDescription("Whether this network endorses it.") boolean endorsed,
        @JsonPropertyDescription("Whether it lost its seat for inactivity.") boolean unseated) {

    public StandbyStatus {
        requireNonNull(nodeId, "status.chain.seats.waiting.nodeId");
    }
}
