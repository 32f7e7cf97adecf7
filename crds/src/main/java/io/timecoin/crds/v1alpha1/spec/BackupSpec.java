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
import java.util.List;
import java.util.Optional;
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
        @JsonPropertyDescription("Object store to which every backup is uploaded; the claim is then a cache.")
                @Nullable ObjectStoreSpec objectStore,
        @JsonPropertyDescription(
                        "X25519 public keys of age, as age-keygen prints them without options; post-quantum, plugin and SSH keys do not work. Each backup then carries the generated keys and the genesis, encrypted so that any one of the private keys opens them. A new Mainnet with generated keys needs one.")
                @Size(max = 8)
                List<@Pattern("^age1[02-9ac-hj-np-z]{58}$") @Size(max = 62) String> keyRecipients,
        @JsonPropertyDescription(
                        "Whether new blocks and final payments also reach the objectStore within 60 seconds. It needs nodes of 1.8.0 or newer. Default: true.")
                @Nullable Boolean continuous,
        @JsonPropertyDescription(
                        "Size of the volume with the continuous backup's copy of the chain. Default: that of the largest volume of a masternode.")
                @Pattern(StorageSpec.QUANTITY)
                @Size(max = 12)
                @Nullable String mirrorSize) {
    public BackupSpec {
        requireNonNull(schedule, "spec.backup.schedule");
        requireNonNull(claimName, "spec.backup.claimName");
        keep = requireNonNullElse(keep, 7);
        keyRecipients = keyRecipients == null ? List.of() : List.copyOf(keyRecipients);
    }

    /** Returns the store of the continuous backup; empty if there is none. */
    public Optional<ObjectStoreSpec> continuousStore() {
        return Optional.ofNullable(objectStore).filter(_ -> !Boolean.FALSE.equals(continuous));
    }
}
