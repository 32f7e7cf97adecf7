package io.timecoin.crds.v1alpha1.spec;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Labels and annotations for every Kubernetes object that the operator creates for a network. */
@ApiBlock
@ValidationRule(
        value = "!has(self.labels) || self.labels.all(k, " + InheritedMetadata.IS_ALLOWED + ")",
        fieldPath = ".labels",
        message = "each label needs a valid key" + InheritedMetadata.NOT_RESERVED)
@ValidationRule(
        value = "!has(self.annotations) || self.annotations.all(k, " + InheritedMetadata.IS_ALLOWED + ")",
        fieldPath = ".annotations",
        message = "each annotation needs a valid key" + InheritedMetadata.NOT_RESERVED)
public record InheritedMetadata(
        @JsonPropertyDescription("Labels. Those of a pool take precedence on its Pods.") @Size(max = 32)
                Map<String, @Pattern("^(" + NAME + ")?$") @Size(max = 63) String> labels,
        @JsonPropertyDescription("Annotations. Those of a pool or Service take precedence there.") @Size(max = 32)
                Map<String, @Size(max = 1024) String> annotations) {
    /** No labels and no annotations. */
    public static final InheritedMetadata NONE = new InheritedMetadata(Map.of(), Map.of());

    /** A label's value, or a key without its prefix. */
    static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";

    private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";

    /** Keys by which the operator or a controller of Kubernetes selects, places or restarts Pods. */
    private static final String RESERVED =
            "(time-coin[.]io|(apps|batch|kubectl|statefulset|topology)[.]kubernetes[.]io)/.*"
                    + "|app[.]kubernetes[.]io/(name|managed-by)"
                    + "|controller-revision-hash|pod-template-hash|controller-uid|job-name";

    static final String IS_ALLOWED =
            "k.matches('^("
                    + DNS_LABEL
                    + "([.]"
                    + DNS_LABEL
                    + ")*/)?"
                    + NAME
                    + "$')"
                    + " && !k.matches('^("
                    + RESERVED
                    + ")$')";

    static final String NOT_RESERVED =
            ", such as example.com/team, that neither the operator nor Kubernetes sets:"
                    + " remove time-coin.io/*, app.kubernetes.io/name, app.kubernetes.io/managed-by and the keys of controllers";

    public InheritedMetadata {
        labels = sorted(labels);
        annotations = sorted(annotations);
    }

    private static Map<String, String> sorted(@Nullable Map<String, String> entries) {
        return entries == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(entries));
    }
}
