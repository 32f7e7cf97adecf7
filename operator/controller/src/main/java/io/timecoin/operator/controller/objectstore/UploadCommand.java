package io.timecoin.operator.controller.objectstore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@link ObjectStoreCommand#UPLOAD}. */
final class UploadCommand {
    @Parameters private Path archive = Path.of("");
    @Mixin private LocationOptions options = new LocationOptions();

    @Option(names = ObjectStoreCommand.KEEP, required = true)
    private int keep;

    Location location() {
        return options.location();
    }

    String run() throws IOException {
        if (keep < 1) {
            throw new ObjectStoreException("%s is %d: keep 1 backup or more".formatted(ObjectStoreCommand.KEEP, keep));
        }
        Location location = location();
        LocalBackup backup = LocalBackup.latest(archive);
        try (Bucket bucket = Bucket.open(location)) {
            ChainFolder folder = new ChainFolder(bucket, backup.manifest().genesis());
            return new Upload(folder, backup, Upload.ABANDONED_AFTER).run(Instant.now(), keep);
        }
    }
}
