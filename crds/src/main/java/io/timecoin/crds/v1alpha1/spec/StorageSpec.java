package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import io.timecoin.crds.v1alpha1.Defaults;
import org.jspecify.annotations.Nullable;

/** Configures the persistent volume of each masternode. */
@ApiBlock
@ValidationRule(
        value = "!has(self.maxSize) || quantity(self.maxSize).compareTo(quantity(self.size)) >= 0",
        fieldPath = ".maxSize",
        message = "maxSize must be at least size: raise it too, or remove it")
public record StorageSpec(
        @JsonPropertyDescription("Size of the volume. A smaller value applies only to new volumes.")
                @Default("10Gi")
                @Pattern(StorageSpec.QUANTITY)
                @Size(max = 12)
                String size,
        @JsonPropertyDescription("Storage class. Default: the cluster's default class. Immutable once the pool exists.")
                @Size(max = 253)
                @Nullable String storageClassName,
        @JsonPropertyDescription(
                        "Whether volumes and keys are deleted with the network. Default: Delete on Testnet, Retain on Mainnet.")
                @Nullable ReclaimPolicy reclaim,
        @JsonPropertyDescription(
                        "Size up to which the operator doubles a volume before it is full. It needs a storage class that allows expansion. Default: volumes grow only with size.")
                @Pattern(StorageSpec.QUANTITY)
                @Size(max = 12)
                @Nullable String maxSize) {
    static final String QUANTITY = "^[1-9][0-9]{0,9}(Ki|Mi|Gi|Ti|k|M|G|T)?$";

    /** The value used when the field is omitted. */
    public static final StorageSpec DEFAULT = Defaults.of(StorageSpec.class);

    public StorageSpec {
        size = requireNonNullElse(size, "10Gi");
    }

    /** Returns the reclaim policy, which defaults to Delete on Testnet and Retain on Mainnet. */
    public ReclaimPolicy reclaimOn(ChainNetwork network) {
        if (reclaim != null) {
            return reclaim;
        }
        return switch (network) {
            case TESTNET -> ReclaimPolicy.DELETE;
            case MAINNET -> ReclaimPolicy.RETAIN;
        };
    }
}
