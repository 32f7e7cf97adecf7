package io.timecoin.node.store.db;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDBException;

/**
 * Finds the one kind of damage that RocksDB 10 does not report. If a record in its manifest or write-ahead log has the
 * type of a recycled file, which this node never writes, its reader loops for ever before it looks at the checksum.
 */
final class RecordTypes {
    private static final Set<Integer> OF_RECYCLED_FILES = Set.of(5, 6, 7, 8, 11, 131);

    private static final int BLOCK_BYTES = 32 * 1024;

    /** A header has the checksum, the length of the content, and the type. */
    private static final int HEADER_BYTES = 7;

    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;

    /** RocksDB rotates each stored checksum, and adds this. */
    private static final int CHECKSUM_MASK = 0xa282ead8;

    private RecordTypes() {}

    /**
     * Checks the manifests and logs in a database's directory.
     *
     * @throws RocksDBException if one has such a record, or cannot be read
     */
    static void check(Path directory) throws RocksDBException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{MANIFEST-*,*.log}")) {
            for (Path file : files) {
                if (hasRecycledRecord(file)) {
                    throw new RocksDBException("a record in " + file.getFileName() + " has a damaged type");
                }
            }
        } catch (IOException e) {
            throw new RocksDBException("its files cannot be read: " + e);
        }
    }

    /** Stops at any other damage, such as a torn tail, which RocksDB judges itself. */
    private static boolean hasRecycledRecord(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] bytes = in.readNBytes(BLOCK_BYTES); bytes.length > 0; bytes = in.readNBytes(BLOCK_BYTES)) {
                ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
                for (int at = 0; at + HEADER_BYTES <= bytes.length; at += HEADER_BYTES + length(block, at)) {
                    if (OF_RECYCLED_FILES.contains(Byte.toUnsignedInt(bytes[at + TYPE_AT]))) {
                        return true;
                    }
                    if (!isIntact(block, at)) {
                        return false;
                    }
                }
            }
            return false;
        } catch (NoSuchFileException _) {
            // A node that is running has just deleted it.
            return false;
        }
    }

    private static int length(ByteBuffer block, int at) {
        return Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
    }

    private static boolean isIntact(ByteBuffer block, int at) {
        if (at + HEADER_BYTES + length(block, at) > block.limit()) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(block.slice(at + TYPE_AT, 1 + length(block, at)));
        return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == block.getInt(at);
    }
}
