package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;

/** Lists the accepted recoveries and lost masternodes after a quorum loss. {@code timenet recover} writes it. */
@ApiBlock
public record RecoverySpec(
        @JsonPropertyDescription(
                        "IDs of the recoveries that the nodes accept. A node follows no other recovery, and stops voting until it has reached each of these. Changing the list restarts nothing.")
                @Size(max = 64)
                List<@Pattern("^[1-9][0-9]{0,17}(-[0-9a-f]{64})+$") @Size(max = 1024) String> accepted,
        @JsonPropertyDescription(
                        "Masternodes of this network whose keys or data are permanently lost, such as gold-2. Pools skip these names and do not count them in replicas. Each is removed once the chain has deregistered it.")
                @Size(max = 1000)
                List<@Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?-[0-9]+$") @Size(max = 63) String> lost) {

    public RecoverySpec {
        accepted = accepted == null ? List.of() : List.copyOf(accepted);
        lost = lost == null ? List.of() : List.copyOf(lost);
    }
}
