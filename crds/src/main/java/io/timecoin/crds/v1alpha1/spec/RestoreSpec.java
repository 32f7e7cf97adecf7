package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** Identifies the backup from which a new network is restored. */
@ApiBlock
@ValidationRule(
        value = "has(self.claimName) != has(self.objectStore)",
        message = "set either claimName or objectStore: a restore reads one of them")
@ValidationRule(
        value = "!has(self.lastEntry) || has(self.objectStore)",
        message = "lastEntry needs objectStore: a claim has no continuous backup")
public record RestoreSpec(
        @JsonPropertyDescription("PersistentVolumeClaim that holds the backup.")
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                @Nullable String claimName,
        @JsonPropertyDescription(
                        "Directory of the backup in the volume or the object store. Default: the newest backup of this chain.")
                @Pattern("^[-_A-Za-z0-9]+(/[-_A-Za-z0-9]+)*$")
                @Size(max = 253)
                @Nullable String folder,
        @JsonPropertyDescription(
                        "true: every masternode of the chain lost its data; the chain continues from the backup and later blocks are lost. false: other owners kept the chain running, and these masternodes catch up.")
                @Required
                Boolean rewind,
        @JsonPropertyDescription("Object store that holds the backup, instead of claimName.")
                @Nullable ObjectStoreSpec objectStore,
        @JsonPropertyDescription(
                        "Entry of the continuous backup at which the restore ends, as BRANCH/ENTRY.log, or none for the full copy alone. All later blocks and payments are lost. Default: the newest entry.")
                @Pattern("^(none|[0-9]+-[0-9a-f]{16}/[0-9]{12}-[0-9]{13}-[0-9a-f]{16}[.]log)$")
                @Size(max = 96)
                @Nullable String lastEntry) {
    public RestoreSpec {
        if (objectStore == null) {
            requireNonNull(claimName, "spec.restore.claimName");
        }
        requireNonNull(rewind, "spec.restore.rewind");
    }
}
