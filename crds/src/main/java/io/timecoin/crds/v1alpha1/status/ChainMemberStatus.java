package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** The status of a voter of the chain, from any owner. */
@ApiBlock
public record ChainMemberStatus(
        @JsonPropertyDescription("Node ID, 64 hex digits.") @Required String nodeId,
        @JsonPropertyDescription("Name of the masternode; not unique across owners.") @Nullable String name,
        @JsonPropertyDescription("Whether it belongs to this network.") boolean here,
        @JsonPropertyDescription("Whether this network's nodes see it as live.") boolean live,
        @JsonPropertyDescription("Version that it runs, if known.") @Nullable String version,
        @JsonPropertyDescription("Whether others run a newer version.") boolean outdated,
        @JsonPropertyDescription("What it waits for, if it is delaying its shutdown to protect the quorum.")
                @Nullable String waitsToStop,
        @JsonPropertyDescription("Why it does not count towards the quorum although it runs, and until when.")
                @Nullable String abstains) {

    public ChainMemberStatus {
        requireNonNull(nodeId, "status.chain.masternodes.nodeId");
    }
}
