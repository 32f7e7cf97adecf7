package io.timecoin.node.app.config;

import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Identifies a version of a file by its metadata. Files are polled rather than watched because Kubernetes updates a
 * mounted file by swapping symlinks, which a file watch misses.
 */
record FileVersion(String stamp) {
    static final FileVersion MISSING = new FileVersion("missing");

    /** Differs from that of every file, and from {@link #MISSING}. */
    static final FileVersion NEVER_READ = new FileVersion("never read");

    static FileVersion of(Path path) {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return new FileVersion(
                    file.lastModifiedTime() + " " + file.size() + " " + file.fileKey());
        } catch (NoSuchFileException e) {
            return MISSING;
        } catch (IOException e) {
            // The attempt to read this version reports the error, once.
            return new FileVersion(FileErrors.describe(e));
        }
    }
}
