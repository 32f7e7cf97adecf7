package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** A static peer outside this network. */
@ApiBlock
@ValidationRule(
        value =
                "self.address.matches(':([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$')",
        fieldPath = ".address",
        message = "the port of a peer must be from 1 to 65535")
public record Peer(
        @JsonPropertyDescription("Address of the peer: host:port or [IPv6 address]:port.")
                @Required
                @Pattern("^([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$")
                @Size(max = 259)
                String address,
        @JsonPropertyDescription("Node ID of the peer, 64 hex digits, if known.")
                @Pattern("^[0-9a-f]{64}$")
                @Size(max = 64)
                @Nullable String id) {

    public Peer {
        requireNonNull(address, "peers.address");
    }
}
