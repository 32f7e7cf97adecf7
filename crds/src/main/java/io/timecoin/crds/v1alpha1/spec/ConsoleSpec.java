package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import java.util.List;

/** Configures the web console. */
@ApiBlock
public record ConsoleSpec(
        @JsonPropertyDescription("Whether to run the console behind the Service NAME-console.")
                @Default("false")
                boolean enabled,
        @JsonPropertyDescription(
                        "Host names that browsers use, such as that of an Ingress. The Service's names and localhost are always allowed.")
                @Size(max = 16)
                List<@Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$") @Size(max = 253) String> hosts) {
    /** The value used when the field is omitted. */
    public static final ConsoleSpec DEFAULT = Defaults.of(ConsoleSpec.class);

    public ConsoleSpec {
        hosts = hosts == null ? List.of() : List.copyOf(hosts);
    }
}
