package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** A setting of the node, passed to it as an environment variable. */
@ApiBlock
@ValidationRule(
        value = "!has(self.valueFrom) || self.value == ''",
        fieldPath = ".valueFrom",
        message = "a variable has value or valueFrom, not both")
public record EnvSetting(
        @JsonPropertyDescription("Name of the variable, such as TIME_LOG_FORMAT.")
                @Required
                @Pattern("^[A-Z_][A-Z0-9_]*$")
                @Size(max = 63)
                String name,
        @JsonPropertyDescription("Value of the variable.") @Default("\"\"") @Size(max = 1024) String value,
        @JsonPropertyDescription(
                        "Source of the value, as in a Pod: a Secret key, a ConfigMap key or a Pod field. Kubernetes only.")
                @Nullable EnvVarSource valueFrom) {

    public EnvSetting {
        requireNonNull(name, "env.name");
        value = requireNonNullElse(value, "");
    }
}
