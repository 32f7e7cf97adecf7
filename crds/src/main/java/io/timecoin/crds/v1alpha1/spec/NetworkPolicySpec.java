package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import java.util.List;

/** Configures the NetworkPolicy that restricts access to the masternodes. */
@ApiBlock
public record NetworkPolicySpec(
        @JsonPropertyDescription("Whether to create a NetworkPolicy.") @Default("true") Boolean enabled,
        @JsonPropertyDescription(
                        "Who may reach the P2P port besides the network's own Pods and p2p.service.loadBalancerSourceRanges, as in the from of a NetworkPolicy. Default: nobody, until p2p.service exposes the port or peers lists a node; everybody on a network created before 1.7.0.")
                @Size(max = 32)
                List<NetworkPolicyPeer> p2pFrom) {

    /** The value used when the field is omitted. */
    public static final NetworkPolicySpec DEFAULT = Defaults.of(NetworkPolicySpec.class);

    public NetworkPolicySpec {
        enabled = requireNonNullElse(enabled, true);
        p2pFrom = p2pFrom == null ? List.of() : List.copyOf(p2pFrom);
    }
}
