package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;

/** Identifies an existing chain for the network to join. */
@ApiBlock
public record JoinSpec(
        @JsonPropertyDescription("Genesis hash of the chain, 64 hex digits. Immutable.")
                @Required
                @Pattern("^[0-9a-f]{64}$")
                @Size(max = 64)
                String genesisHash,
        @JsonPropertyDescription(
                        "A recent block from a trusted source. New nodes follow only a chain that contains it.")
                @Required
                TrustedBlock trusted) {

    public JoinSpec {
        requireNonNull(genesisHash, "spec.chain.join.genesisHash");
        requireNonNull(trusted, "spec.chain.join.trusted");
    }
}
