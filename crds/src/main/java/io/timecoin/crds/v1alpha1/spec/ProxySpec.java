package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** Locates the HTTP proxy through which Jobs reach an object store. */
@ApiBlock
public record ProxySpec(
        @JsonPropertyDescription(
                        "URL of the proxy, such as http://proxy.example:3128, with a port and without credentials.")
                @Required
                @Pattern("^http://([A-Za-z0-9][-.A-Za-z0-9]*|\\[[0-9A-Fa-f:]+\\]):[0-9]{1,5}/?$")
                @Size(max = 512)
                String url,
        @JsonPropertyDescription("Secret with username and password, for a proxy that needs Basic authentication.")
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                @Nullable String credentialsSecret) {
    public ProxySpec {
        requireNonNull(url, "objectStore.proxy.url");
    }
}
