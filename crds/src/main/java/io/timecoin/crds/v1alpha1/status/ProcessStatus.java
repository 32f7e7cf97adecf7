package io.timecoin.crds.v1alpha1.status;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Required;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Where the chain stood when a node's running process was first seen, which tells its signatures from earlier ones. */
@ApiBlock
public record ProcessStatus(
        @JsonPropertyDescription("Name of the masternode, or the node ID of another owner's voter.") @Required
                String name,
        @JsonPropertyDescription("When the process started; for another owner's voter, when it connected.")
                @SchemaFrom(type = String.class)
                @Required
                Instant startedAt,
        @JsonPropertyDescription("Whether it has a seat. The record begins again when that changes.") boolean voter,
        @JsonPropertyDescription("Height at which it was first seen. Only signatures of later blocks are its own.")
                long seenAt,
        @JsonPropertyDescription(
                        "Height since which it has been live; until its first signature, at which it first was.")
                @Nullable Long liveAt,
        @JsonPropertyDescription("Whether it was seen to sign a block.") boolean signed,
        @JsonPropertyDescription(
                        "Most blocks in a row that it has missed while live, if more than one. Its successors forget that slowly.")
                int longestGap,
        @JsonPropertyDescription("The same, but only of the gaps after which it has signed again.") int usualGap) {

    public ProcessStatus {
        requireNonNull(name, "status.processes[].name");
        requireNonNull(startedAt, "status.processes[].startedAt");
    }
}
