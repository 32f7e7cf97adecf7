package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Configures the web console. */
@ApiBlock
public record ConsoleSpec(
        @JsonPropertyDescription("Whether to run the console behind the Service NAME-console.") @Default("false")
                boolean enabled,
        @JsonPropertyDescription(
                        "Host names that browsers use, such as that of an Ingress. The Service's names and localhost are always allowed.")
                @Size(max = 16)
                List<@Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$") @Size(max = 253) String> hosts,
        @JsonPropertyDescription(
                        "CPU and memory, as in a Pod. Default: small requests, and the kinds of limits that the first pool sets.")
                @Nullable ResourceRequirements resources,
        @JsonPropertyDescription(
                        "Node selector, as in a Pod. Default: the node selector and node affinity of the first pool.")
                @Size(max = 32)
                @Nullable Map<String, @Size(max = 63) String> nodeSelector,
        @JsonPropertyDescription("Tolerations, as in a Pod. Default: those of the first pool.") @Size(max = 16)
                @Nullable List<Toleration> tolerations) {

    /** The value used when the field is omitted. */
    public static final ConsoleSpec DEFAULT = Defaults.of(ConsoleSpec.class);

    public ConsoleSpec {
        hosts = hosts == null ? List.of() : List.copyOf(hosts);
        nodeSelector = nodeSelector == null ? null : Collections.unmodifiableMap(new LinkedHashMap<>(nodeSelector));
        tolerations = tolerations == null ? null : List.copyOf(tolerations);
    }
}
