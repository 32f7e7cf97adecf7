package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The one rebuild of a masternode's data for which a rollout's deadline waits. */
@ApiBlock
public record RebuildStatus(
        @JsonPropertyDescription("Name of the masternode.") @Required String masternode,
        @JsonPropertyDescription("Highest percentage that the node has reported for each step.")
                Map<String, Integer> progress,
        @JsonPropertyDescription("Whether the node has finished its start since.") boolean finished) {

    public RebuildStatus {
        requireNonNull(masternode, "status.rollout.rebuilds.masternode");
        progress = progress == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(progress));
    }
}
