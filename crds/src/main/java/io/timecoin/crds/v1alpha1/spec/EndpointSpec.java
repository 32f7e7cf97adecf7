package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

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
                        "For rpc, on a cluster only: the port also serves TLS, and accepts client tokens only over TLS. Needs nodes of 1.1.0 or newer.")
                @Nullable TlsSpec tls) {

    /** The value used when the field is omitted. */
    public static final EndpointSpec DEFAULT = Defaults.of(EndpointSpec.class);

    public EndpointSpec {
        service = requireNonNullElse(service, ServiceSpec.DEFAULT);
    }

    /**
     * Creates an endpoint without TLS.
     *
     * @deprecated Kept for callers of an earlier release. Use the constructor with all components.
     */
    @Deprecated(since = "1.5.0")
    public EndpointSpec(ServiceSpec service) {
        this(service, null);
    }
}
