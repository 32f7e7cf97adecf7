package io.timecoin.api.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * The file beside a new masternode key which says that no node has run with the key. A voter that takes the mark signs
 * at once, although it has no signing record (backup-reference.md, New keys).
 *
 * <p>The mark names its own inode and the time of its last status change, which no copy can keep. So a backup of the
 * key's folder does not bring it back. A file system without these attributes has no marks.
 */
public final class UnusedKeyMark {
    private static final String SUFFIX = ".unused";

    private static final String TEXT =
            "No node has run with this key. Delete this file if you run a copy of the key elsewhere.";

    /** In bytes; a mark takes about 200. */
    private static final int MAX_SIZE = 1_024;

    /** The time between the creation of the file and its one write, on a slow machine. */
    private static final Duration MAX_WRITE_DELAY = Duration.ofSeconds(5);

    private final Path keyFile;
    private final Path file;

    /** Refers to the mark of this key, which need not exist. */
    public UnusedKeyMark(Path keyFile) {
        this.keyFile = keyFile;
        this.file = keyFile.resolveSibling(keyFile.getFileName() + SUFFIX);
    }

    /** Returns the path of the mark. */
    public Path file() {
        return file;
    }

    /**
     * Marks the key, for the owner of the key file. Only the program that has just generated the key may do so, or one
     * that has found a {@linkplain #isValid valid} mark.
     *
     * @param publicKey the key's public half, in hex
     */
    public void give(String publicKey) throws IOException {
        if (!hasInodes()) {
            return;
        }
        Files.deleteIfExists(file);
        Files.createFile(file);
        if (!Files.getOwner(file).equals(Files.getOwner(keyFile))) {
            Files.setOwner(file, Files.getOwner(keyFile));
        }
        Fsync.file(Files.writeString(file, String.join("\n", TEXT, publicKey, inode(), changedAt() + "\n")));
    }

    /**
     * Returns whether the mark is the original file, and was given for this key.
     *
     * @param publicKey the key's public half, in hex
     */
    public boolean isValid(String publicKey) throws IOException {
        if (!hasInodes() || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) > MAX_SIZE) {
            return false;
        }
        List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        return lines.size() == 4
                && lines.subList(1, 3).equals(List.of(publicKey, inode()))
                && isUnchangedSince(lines.getLast());
    }

    /** Removes the mark durably, if there is one. In a read-only folder, an empty file remains. */
    public void remove() throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (Files.isWritable(file.toAbsolutePath().resolveSibling("."))) {
            Files.deleteIfExists(file);
            Fsync.nameOf(file);
        } else if (Files.size(file) > 0) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(0).force(true);
            }
        }
    }

    private boolean isUnchangedSince(String time) throws IOException {
        try {
            return Duration.between(Instant.parse(time), changedAt()).abs().compareTo(MAX_WRITE_DELAY) <= 0;
        } catch (DateTimeParseException damaged) {
            return false;
        }
    }

    private boolean hasInodes() {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    private String inode() throws IOException {
        return String.valueOf(Files.getAttribute(file, "unix:ino"));
    }

    private Instant changedAt() throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:ctime")).toInstant();
    }
}
