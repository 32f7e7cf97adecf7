package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Configures a Kubernetes Service of the network. */
@ApiBlock
public record ServiceSpec(
        @JsonPropertyDescription("Type of the Service.") @Default("ClusterIP") ServiceType type,
        @JsonPropertyDescription("Annotations of the Service.") @Size(max = 32)
                Map<String, @Size(max = 1024) String> annotations,
        @JsonPropertyDescription("CIDR ranges allowed to use the load balancer, such as 203.0.113.0/24. Default: all.")
                @Size(max = 32)
                List<@Pattern("^[0-9a-fA-F.:]+/[0-9]{1,3}$") @Size(max = 49) String> loadBalancerSourceRanges,
        @JsonPropertyDescription(
                        "P2P only: creates one Service per masternode instead of a shared one. Their addresses are advertised to peers and in the join string. Default: false.")
                @JsonInclude(JsonInclude.Include.NON_DEFAULT)
                boolean perMasternode) {

    /** The value used when the field is omitted. */
    public static final ServiceSpec DEFAULT = Defaults.of(ServiceSpec.class);

    public ServiceSpec {
        type = requireNonNullElse(type, ServiceType.CLUSTER_IP);
        annotations = annotations == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(annotations));
        loadBalancerSourceRanges = loadBalancerSourceRanges == null ? List.of() : List.copyOf(loadBalancerSourceRanges);
    }
}
