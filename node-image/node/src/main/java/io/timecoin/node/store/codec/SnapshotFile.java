package io.timecoin.node.store.codec;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.store.error.StoreException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/**
 * Reads and writes the snapshot file format: a magic number, the format version, big-endian numbers and length-prefixed
 * records, and the SHA-256 of everything before it. The file is always streamed.
 */
public final class SnapshotFile {
    /** The version that this node writes and reads. */
    static final int VERSION = 1;

    private static final long MAGIC = 0x5449_4d45_534e_4150L;
    private static final int CHECKSUM_BYTES = 32;

    /** Maximum record size in bytes; a full block with a certificate of thousands of signatures is smaller. */
    private static final int MAX_RECORD_BYTES = 8 << 20;

    private static final int BUFFER = 1 << 16;
    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;

    private SnapshotFile() {}

    /** Writes content to a snapshot. */
    public interface Content {
        void writeTo(Out out) throws IOException;
    }

    /**
     * Writes a file that appears under its name only once it is complete.
     *
     * @throws StoreException if the file exists or the write fails; no partial file is left
     */
    public static void write(Path file, Content content) {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            try {
                writePart(part, content);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (FileAlreadyExistsException e) {
            throw StoreException.fileExists(file);
        } catch (IOException e) {
            throw StoreException.ofFileError(file, e);
        }
    }

    private static void writePart(Path part, Content content) throws IOException {
        MessageDigest checksum = Sha256.newDigest();
        try (FileChannel channel =
                        FileChannel.open(
                                part,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE);
                DataOutputStream data =
                        new DataOutputStream(
                                new BufferedOutputStream(
                                        new DigestOutputStream(Channels.newOutputStream(channel), checksum), BUFFER))) {
            data.writeLong(MAGIC);
            data.writeInt(VERSION);
            content.writeTo(new Out(data));
            data.flush();
            data.write(checksum.digest());
            data.flush();
            channel.force(true);
        }
    }

    /** Writes the numbers and records of a snapshot. */
    public static final class Out {
        private final DataOutputStream data;

        private Out(DataOutputStream data) {
            this.data = data;
        }

        public void writeNumber(long value) throws IOException {
            data.writeLong(value);
        }

        public void writeRecord(Bytes image) throws IOException {
            data.writeInt(image.length());
            data.write(image.toArray());
        }

        /** Terminates a sequence of records whose count is not known in advance. */
        public void end() throws IOException {
            data.writeInt(0);
        }
    }

    /**
     * Opens a snapshot after checking its version and checksum.
     *
     * @throws StoreException if either check fails
     */
    public static In open(Path file) {
        try {
            long content = Files.size(file) - CHECKSUM_BYTES;
            checkPrefix(file);
            if (content < PREFIX_BYTES) {
                throw StoreException.badSnapshot(file, "it is cut short");
            }
            checkChecksum(file, content);
            In in = new In(file, stream(file));
            in.skipPrefix();
            return in;
        } catch (IOException e) {
            throw translate(file, e);
        }
    }

    private static void checkPrefix(Path file) throws IOException {
        try (DataInputStream data = stream(file)) {
            if (data.readLong() != MAGIC) {
                throw StoreException.badSnapshot(file, "it is not a snapshot");
            }
            int version = data.readInt();
            if (version != VERSION) {
                throw StoreException.snapshotVersion(file, version, VERSION);
            }
        }
    }

    private static void checkChecksum(Path file, long content) throws IOException {
        MessageDigest checksum = Sha256.newDigest();
        try (InputStream plain = Files.newInputStream(file);
                DigestInputStream digested = new DigestInputStream(plain, checksum)) {
            byte[] buffer = new byte[BUFFER];
            long left = content;
            while (left > 0) {
                int read = digested.read(buffer, 0, (int) Math.min(buffer.length, left));
                if (read < 0) {
                    throw new EOFException();
                }
                left -= read;
            }
            byte[] stored = plain.readNBytes(CHECKSUM_BYTES);
            if (!MessageDigest.isEqual(stored, checksum.digest())) {
                throw StoreException.badSnapshot(file, "its checksum differs");
            }
        }
    }

    private static DataInputStream stream(Path file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER));
    }

    private static StoreException translate(Path file, IOException error) {
        return switch (error) {
            case EOFException _ -> StoreException.badSnapshot(file, "it is cut short");
            case NoSuchFileException _ -> StoreException.noSnapshot(file);
            default -> StoreException.ofFileError(file, error);
        };
    }

    /** Reads the output of {@link Out} in the same order, and rejects anything else as damaged. */
    public static final class In implements AutoCloseable {
        private final Path file;
        private final DataInputStream data;

        private In(Path file, DataInputStream data) {
            this.file = file;
            this.data = data;
        }

        private interface Read<T> {
            T read() throws IOException;
        }

        private <T> T guarded(Read<T> read) {
            try {
                return read.read();
            } catch (IOException e) {
                throw translate(file, e);
            }
        }

        private void skipPrefix() throws IOException {
            data.skipNBytes(PREFIX_BYTES);
        }

        /** Reads a number, which must be between 0 and {@code most}. */
        public long readNumber(long most) {
            long value = guarded(data::readLong);
            if (value < 0 || value > most) {
                throw StoreException.badSnapshot(file, "it has the number " + value);
            }
            return value;
        }

        /** Reads the next record; empty at the end of a sequence. */
        public Bytes readRecord() {
            return guarded(() -> {
                int length = data.readInt();
                if (length < 0 || length > MAX_RECORD_BYTES) {
                    throw StoreException.badSnapshot(file, "it has a record of " + length + " bytes");
                }
                byte[] image = new byte[length];
                data.readFully(image);
                return Bytes.of(image);
            });
        }

        /** Checks that only the checksum is left. */
        public void end() {
            guarded(() -> {
                data.skipNBytes(CHECKSUM_BYTES);
                if (data.read() >= 0) {
                    throw StoreException.badSnapshot(file, "it has trailing data");
                }
                return data;
            });
        }

        @Override
        public void close() {
            guarded(() -> {
                data.close();
                return data;
            });
        }
    }
}
