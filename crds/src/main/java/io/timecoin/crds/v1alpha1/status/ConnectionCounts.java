package io.timecoin.crds.v1alpha1.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the connections between the network's masternodes. */
@ApiBlock
public record ConnectionCounts(
        @JsonPropertyDescription("Expected connections: one per pair of masternodes.") int expected,
        @JsonPropertyDescription("Pairs with an established connection.") int established,
        @JsonPropertyDescription("Duplicate connections within a pair.") int duplicate,
        @JsonPropertyDescription("Established of expected, such as 6/6.") @Nullable String summary,
        @JsonPropertyDescription("The first 100 pairs without a connection, such as gold-0 with silver-1.")
                List<String> missing) {

    public ConnectionCounts {
        missing = missing == null ? List.of() : List.copyOf(missing);
    }
}
