package io.timecoin.node.store.db;

import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Locks a data directory for one process. RocksDB's own lock needs an existing database; this one also covers creating
 * a database and moving it aside. The lock file holds the owner's PID for error messages.
 */
public final class DirectoryLock implements AutoCloseable {
    private static final String FILE = "lock";

    /** Maximum length of the PID that is read for an error message. */
    private static final int MAX_OWNER = 20;

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Returns the lock file of a directory, which holds the ID of the process that locked it last. */
    public static Path file(Path directory) {
        return directory.resolve(FILE);
    }

    /**
     * Creates the directory if necessary and locks it.
     *
     * @throws StoreException if it cannot be created or another process holds the lock
     */
    public static DirectoryLock acquire(Path directory) {
        try {
            Files.createDirectories(directory);
            FileChannel channel =
                    FileChannel.open(
                            file(directory),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                String owner = owner(channel);
                channel.close();
                throw StoreException.inUse(directory, owner);
            }
            channel.truncate(0);
            String owner = Long.toString(ProcessHandle.current().pid());
            channel.write(ByteBuffer.wrap(owner.getBytes(StandardCharsets.US_ASCII)));
            return new DirectoryLock(channel);
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }

    /**
     * Returns the process that holds the lock of a data directory, if any.
     *
     * @throws StoreException if the directory cannot be read
     */
    public static Optional<ProcessHandle> holder(Path directory) {
        if (!Files.exists(file(directory))) {
            return Optional.empty();
        }
        try (FileChannel channel =
                        FileChannel.open(file(directory), StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock free = tryLock(channel)) {
            return free == null ? ProcessHandle.of(Long.parseLong(owner(channel))) : Optional.empty();
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // This process already holds the lock through another channel.
            return null;
        }
    }

    private static String owner(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(MAX_OWNER);
        channel.read(text, 0);
        return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException("a lock file could not be closed", e);
        }
    }
}
