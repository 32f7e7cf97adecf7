package io.timecoin.operator.controller.objectstore;

import io.timecoin.api.file.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file of a backup with the encrypted keys. Each backup has its own, so that a later one never replaces the only
 * copy of a key. The {@link Manifest} does not list it: age detects damage, and earlier operators can restore the rest.
 */
public final class BackupKeysFile {
    /** The file's name, in a backup and in the ConfigMap that it is copied from. */
    public static final String NAME = "keys.json.gz.age";

    /** The command of the operator's image that copies the file, with the arguments archive directory and file. */
    public static final String COMMAND = "add-keys";

    private BackupKeysFile() {}

    /**
     * Copies the file into the backup that was added last.
     *
     * @param words the command and its arguments
     * @return one line that reports the result
     */
    public static String run(List<String> words) {
        if (words.size() != 3) {
            throw new ObjectStoreException(
                    COMMAND + " takes the directory of an archive, and the file with the encrypted keys");
        }
        try {
            Path target = LocalBackup.latestDirectory(Path.of(words.get(1))).resolve(NAME);
            Path unfinished = target.resolveSibling(NAME + ".new");
            Files.write(unfinished, Files.readAllBytes(Path.of(words.get(2))));
            Fsync.rename(unfinished, target);
            return target + ": added the encrypted keys";
        } catch (IOException e) {
            throw ObjectStoreException.ofLocalFile(e);
        }
    }
}
