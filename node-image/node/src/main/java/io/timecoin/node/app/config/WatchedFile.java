package io.timecoin.node.app.config;

import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A file that may change at runtime. Its metadata is compared on each call, because Kubernetes updates a mounted file
 * by swapping symlinks, which a file system watch misses.
 */
public final class WatchedFile<T> {
    private static final String MISSING = "missing";
    private static final String NEVER_READ = "never read";

    /** Reads and validates a file. */
    interface Parser<T> {
        T read(Path file) throws ConfigException;
    }

    private final Path path;
    private final Parser<T> parser;
    private final Optional<T> ifMissing;
    private String seen;

    /**
     * @param ifMissing the contents of an optional file that does not exist; empty if the file is required
     */
    WatchedFile(Path path, Parser<T> parser, Optional<T> ifMissing) {
        this.path = path;
        this.parser = parser;
        this.ifMissing = ifMissing;
        this.seen = ifMissing.isPresent() ? MISSING : NEVER_READ;
    }

    /**
     * Returns the contents if the file has changed since the last call.
     *
     * @throws ConfigException if the file is invalid or unreadable; thrown once for each version of the file
     */
    public Optional<T> readIfChanged() throws ConfigException {
        String version = version();
        if (version.equals(seen)) {
            return Optional.empty();
        }
        seen = version;
        return version.equals(MISSING) && ifMissing.isPresent() ? ifMissing : Optional.of(parser.read(path));
    }

    private String version() {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.lastModifiedTime().to(TimeUnit.NANOSECONDS) + " " + file.size() + " " + file.fileKey();
        } catch (NoSuchFileException e) {
            return MISSING;
        } catch (IOException e) {
            // The attempt to read this version reports the error, once.
            return FileErrors.describe(e);
        }
    }
}
