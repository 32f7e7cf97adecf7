package io.timecoin.crds.v1alpha1.spec;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.timecoin.crds.v1alpha1.ApiBlock;
import org.jspecify.annotations.Nullable;

/** Configures scheduled backups of the chain. */
@ApiBlock
public record BackupSpec(
        @JsonPropertyDescription("Cron schedule in UTC, such as 0 3 * * * or @hourly.")
                @Required
                @Size(min = 1, max = 128)
                String schedule,
        @JsonPropertyDescription(
                        "PersistentVolumeClaim that stores the backups. The operator neither creates nor deletes it.")
                @Required
                @Pattern("^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$")
                @Size(max = 253)
                String claimName,
        @JsonPropertyDescription("Number of backups to keep.") @Default("7") @Min(1) Integer keep,
        @JsonPropertyDescription(
                        "Object store to which every backup is uploaded; the claim is then a cache. Needs node image 1.2.0 or newer.")
                @Nullable ObjectStoreSpec objectStore) {
    public BackupSpec {
        requireNonNull(schedule, "spec.backup.schedule");
        requireNonNull(claimName, "spec.backup.claimName");
        keep = requireNonNullElse(keep, 7);
    }

    /**
     * Creates a spec for backups that stay on the claim.
     *
     * @deprecated Kept for callers of an earlier release. Use the constructor with all components.
     */
    @Deprecated(since = "1.5.0")
    public BackupSpec(String schedule, String claimName, Integer keep) {
        this(schedule, claimName, keep, null);
    }
}
