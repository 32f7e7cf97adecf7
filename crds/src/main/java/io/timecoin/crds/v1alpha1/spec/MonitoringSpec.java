package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Configures the Prometheus integration. */
@ApiBlock
public record MonitoringSpec(
        @JsonPropertyDescription("Whether to create a ServiceMonitor. Requires the Prometheus operator.")
                @Default("false")
                boolean serviceMonitor,
        @JsonPropertyDescription("Additional ServiceMonitor labels for your Prometheus to select, such as release.")
                @Size(max = 32)
                Map<String, @Size(max = 63) String> labels) {

    /** The value used when the field is omitted. */
    public static final MonitoringSpec DEFAULT = Defaults.of(MonitoringSpec.class);

    public MonitoringSpec {
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    }
}
