package io.timecoin.wallet;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/**
 * Replaces a file's content atomically, following symbolic links and preserving owner, group and mode. It writes a
 * temporary file and renames it over the target, so a reader or a crash sees either the old or the new content.
 *
 * <p>A rename would break a hard link, cannot replace a mount point, and loses an owner that this process may not
 * assign. Such a file is overwritten in place instead, while a complete copy named {@code .NAME.*.new} exists next to
 * it.
 */
public final class SafeFile {
    /** The longest chain of symbolic links that Linux follows. */
    private static final int MAX_LINKS = 40;

    private SafeFile() {}

    /** Replaces a file, or creates one that only its owner can read. The content is on disk when this returns. */
    public static void write(Path file, byte[] content) throws IOException {
        write(file, content, true);
    }

    /** Like {@link #write(Path, byte[])}, but without fsync. */
    public static void writeUnsynced(Path file, byte[] content) throws IOException {
        write(file, content, false);
    }

    private static void write(Path given, byte[] content, boolean sync) throws IOException {
        Path file = target(given);
        Path folder = folderOf(file);
        Path fresh = Files.createTempFile(folder, "." + file.getFileName() + ".", ".new", ownerOnly());
        try {
            overwrite(fresh, content, sync);
        } catch (IOException e) {
            Files.deleteIfExists(fresh);
            throw e;
        }
        if (!rename(fresh, file)) {
            try {
                overwrite(file, content, sync);
            } catch (IOException e) {
                throw new IOException(file + " cannot be written (" + e + "); its new content is in " + fresh, e);
            }
            Files.delete(fresh);
        }
        // The rename is durable only after the directory is synced, which only POSIX systems allow.
        if (sync && isPosix()) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Renames the temporary file over the target, or returns false if the target must be overwritten in place. */
    private static boolean rename(Path fresh, Path file) throws IOException {
        boolean exists = Files.exists(file);
        if (exists && (isHardLinked(file) || !copyAccess(file, fresh))) {
            return false;
        }
        try {
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return true;
        } catch (FileSystemException e) {
            if (exists) {
                return false;
            }
            Files.deleteIfExists(fresh);
            throw e;
        }
    }

    private static void overwrite(Path file, byte[] content, boolean sync) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer left = ByteBuffer.wrap(content);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            channel.truncate(content.length);
            if (sync) {
                channel.force(true);
            }
        }
    }

    /** Copies owner, group and mode from one file to another. Returns false if this process lacks permission. */
    static boolean copyAccess(Path from, Path to) throws IOException {
        if (!isPosix()) {
            return true;
        }
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes present = view.readAttributes();
        try {
            if (!present.group().equals(wanted.group())) {
                view.setGroup(wanted.group());
            }
            if (!present.permissions().equals(wanted.permissions())) {
                view.setPermissions(wanted.permissions());
            }
            if (!present.owner().equals(wanted.owner())) {
                view.setOwner(wanted.owner());
            }
            return true;
        } catch (FileSystemException notPermitted) {
            return false;
        }
    }

    /** Resolves symbolic links, even if the target does not exist. */
    static Path target(Path path) throws IOException {
        Path file = path;
        for (int links = 0; Files.isSymbolicLink(file); links++) {
            if (links == MAX_LINKS) {
                throw new FileSystemLoopException(path.toString());
            }
            file = folderOf(file).resolve(Files.readSymbolicLink(file));
        }
        return file;
    }

    /** Returns the parent directory of a file. */
    static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file has a folder");
    }

    private static boolean isHardLinked(Path file) throws IOException {
        return supports("unix") && Files.getAttribute(file, "unix:nlink") instanceof Integer names && names > 1;
    }

    private static FileAttribute<?>[] ownerOnly() {
        return isPosix()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix() {
        return supports("posix");
    }

    private static boolean supports(String attributes) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains(attributes);
    }
}
