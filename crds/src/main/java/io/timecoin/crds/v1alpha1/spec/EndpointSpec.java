package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import org.jspecify.annotations.Nullable;

/** Configures how a port of the masternodes is exposed. */
@ApiBlock
public record EndpointSpec(
        @JsonPropertyDescription("The Service that exposes this port.") @Default("{}") ServiceSpec service,
        @JsonPropertyDescription(
                        "For rpc, on a cluster only: the port also serves TLS, and accepts client tokens only over TLS.")
                @Nullable TlsSpec tls,
        @JsonPropertyDescription(
                        "For rpc, on a cluster only: a load balancer or proxy in front of the Service terminates TLS. A network created by 1.7.0 or newer needs this or tls for a Service of type NodePort or LoadBalancer. Default: false.")
                @JsonInclude(JsonInclude.Include.NON_DEFAULT)
                boolean tlsOffloaded) {

    /** The value used when the field is omitted. */
    public static final EndpointSpec DEFAULT = Defaults.of(EndpointSpec.class);

    public EndpointSpec {
        service = requireNonNullElse(service, ServiceSpec.DEFAULT);
    }
}
