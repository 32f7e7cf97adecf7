package io.timecoin.node.store.error;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/**
 * Diagnoses a file system error with a test write. OS messages are localized and differ between a full disk and an
 * exceeded quota, and neither Java nor RocksDB exposes the error code.
 */
public enum DiskProbe {
    /** Nothing is wrong with the disk. */
    OK,
    /** The disk is full, or the user's quota is exhausted. */
    NO_SPACE,
    /** The user lacks permission for the directory or one of its files. */
    FORBIDDEN;

    /** Bytes; RocksDB writes files of this size. */
    private static final int PROBE_BYTES = 4 << 20;

    /** Probes a directory, or its nearest existing ancestor. */
    public static DiskProbe of(Path place) {
        Path folder = existing(place.toAbsolutePath());
        if (!isAllowed(folder)) {
            return FORBIDDEN;
        }
        try {
            Path trial = Files.createTempFile(folder, "trial", "");
            try {
                return hasRoom(trial) ? OK : NO_SPACE;
            } finally {
                Files.delete(trial);
            }
        } catch (IOException e) {
            return NO_SPACE;
        }
    }

    private static Path existing(Path place) {
        Path above = place.getParent();
        return above == null || Files.isDirectory(place) ? place : existing(above);
    }

    private static boolean isAllowed(Path folder) {
        if (!Files.isWritable(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.allMatch(file -> Files.isReadable(file) && Files.isWritable(file));
        } catch (IOException e) {
            return false;
        }
    }

    public static boolean hasRoom(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(PROBE_BYTES);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
