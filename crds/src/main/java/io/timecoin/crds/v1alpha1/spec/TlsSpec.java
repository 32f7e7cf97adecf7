package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;

/** Identifies the TLS certificate of a port. */
@ApiBlock
public record TlsSpec(
        @JsonPropertyDescription(
                        "Secret with tls.crt and tls.key, in the namespace of the network. Another name starts a rollout; a renewed certificate is loaded without a restart.")
                @Required
                @Size(min = 1, max = 253)
                String secretName) {

    public TlsSpec {
        requireNonNull(secretName, "tls.secretName");
    }
}
