package io.timecoin.node.app.runtime;

import io.timecoin.api.file.Fsync;
import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a key runs for the first time, from files outside the data directory (backup-reference.md, New
 * keys).
 *
 * @param usedKeys a folder that has a file for each key that has run, for a platform whose key files are read-only
 * @param hadStore whether the data directory had a store before this start. The key may then have run with a release
 *     that ignores {@code usedKeys}
 */
record FirstRun(Path keyFile, PublicKey key, Optional<Path> usedKeys, boolean hadStore) {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    /**
     * Records durably that the key has run. Call it when nothing else can fail the start, and before the key signs.
     *
     * @return whether this is its first run; false if that cannot be recorded, because a later run would claim it too
     */
    boolean claim() {
        boolean wasMarked = takeMark();
        boolean wasUnlisted = usedKeys.filter(this::addTo).isPresent();
        return wasMarked || (wasUnlisted && !hadStore);
    }

    private boolean takeMark() {
        UnusedKeyMark mark = new UnusedKeyMark(keyFile);
        try {
            if (!mark.isValid(key.toHex())) {
                return false;
            }
            mark.remove();
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "cannot remove {} ({}), so the key counts as used; delete that file",
                    mark.file(),
                    FileErrors.describe(e));
            return false;
        }
    }

    private boolean addTo(Path folder) {
        Path entry = folder.resolve(key.toHex());
        try {
            if (Files.exists(entry)) {
                return false;
            }
            Fsync.file(Files.createFile(entry));
            return true;
        } catch (IOException e) {
            LOG.warn("cannot write to usedKeysDir {} ({}), so the key counts as used", folder, FileErrors.describe(e));
            return false;
        }
    }
}
