package io.timecoin.node.store.backup;

import io.timecoin.api.file.Fsync;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.verify.CopyVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Records beside a backup what its verification found, in a file named {@code verified} or {@code unproven}. Backups of
 * releases before 1.5.0 have neither. A restore trusts no mark.
 */
public final class BackupMark {
    private static final String VERIFIED = "verified";
    private static final String UNPROVEN = "unproven";

    private BackupMark() {}

    /** Replaces the mark that an interrupted attempt may have left. */
    static void write(Path backup, CopyVerdict verdict) {
        try {
            Files.deleteIfExists(backup.resolve(VERIFIED));
            Files.deleteIfExists(backup.resolve(UNPROVEN));
            Fsync.file(
                    switch (verdict) {
                        case CopyVerdict.Verified _ -> Files.createFile(backup.resolve(VERIFIED));
                        case CopyVerdict.Unproven unproven ->
                                Files.writeString(backup.resolve(UNPROVEN), unproven.describe() + "\n");
                    });
        } catch (IOException e) {
            throw StoreException.ofFileError(backup, e);
        }
    }

    static Stream<Path> files(Path backup) {
        return Stream.of(VERIFIED, UNPROVEN).map(backup::resolve);
    }

    public static boolean isVerified(Path backup) {
        return Files.exists(backup.resolve(VERIFIED));
    }

    public static boolean isUnproven(Path backup) {
        return Files.exists(backup.resolve(UNPROVEN));
    }
}
