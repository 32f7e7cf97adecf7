package io.timecoin.node.app.config;

import io.timecoin.api.file.Fsync;
import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.PrivateKeyText;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Set;

/** Writes a masternode's private key as PKCS#8 PEM, and reads it in any format that {@link PrivateKeyText} supports. */
public final class KeyFile {
    /** In bytes; a PEM key takes 119. */
    private static final int MAX_SIZE = 4_096;

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    /** Group read access is allowed, because Kubernetes mounts Secrets that way. */
    private static final Set<PosixFilePermission> TOO_OPEN =
            Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);

    private KeyFile() {}

    /**
     * Reads the private key.
     *
     * @return its 32 bytes
     * @throws ConfigException if the file is missing, accessible to other users or not a key
     */
    public static Bytes read(Path file) throws ConfigException {
        return read(file, true);
    }

    /** Reads a key that protects nothing, without the permission check of {@link #read(Path)}. */
    public static Bytes readUnprotected(Path file) throws ConfigException {
        return read(file, false);
    }

    private static Bytes read(Path file, boolean secret) throws ConfigException {
        TextFile.refuseSecretInPlaceOf(file, "key");
        try {
            if (secret) {
                checkPermissions(file);
            }
            return parse(file, TextFile.read(file, MAX_SIZE));
        } catch (NoSuchFileException e) {
            throw new ConfigException(
                    file
                            + ": there is no such key file; set keyFile, or create one with"
                            + " `time-node keys generate "
                            + file
                            + "`");
        } catch (IOException e) {
            throw new ConfigException(file + ": the key cannot be read: " + FileErrors.describe(e));
        }
    }

    /**
     * Writes a private key to a new file that only its owner can read.
     *
     * @throws ConfigException if the file exists (a key is never overwritten) or cannot be written
     */
    public static void create(Path file, Bytes seed) throws ConfigException {
        try {
            createEmpty(file);
            Files.writeString(file, PrivateKeyText.format(seed), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Fsync.nameOf(file);
        } catch (FileAlreadyExistsException e) {
            throw new ConfigException(file + ": exists already; a key is never overwritten");
        } catch (IOException e) {
            throw new ConfigException(file + ": the key cannot be written: " + FileErrors.describe(e));
        }
    }

    /** Writes a new random private key and returns it; see {@link #create}. */
    public static Bytes generate(Path file) throws ConfigException {
        byte[] random = new byte[Ed25519.SEED_LENGTH];
        new SecureRandom().nextBytes(random);
        Bytes seed = Bytes.of(random);
        create(file, seed);
        return seed;
    }

    /**
     * Leaves the mark beside a key that no node has run with.
     *
     * @throws ConfigException if it cannot be written
     */
    public static void markUnused(Path file, Bytes seed) throws ConfigException {
        UnusedKeyMark mark = new UnusedKeyMark(file);
        try {
            mark.give(new Ed25519().signer(seed).publicKey().toHex());
        } catch (IOException e) {
            throw new ConfigException(mark.file() + ": cannot be written: " + FileErrors.describe(e));
        }
    }

    private static void createEmpty(Path file) throws IOException {
        if (isPosix()) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        } else {
            Files.createFile(file);
        }
    }

    private static void checkPermissions(Path file) throws IOException, ConfigException {
        if (!isPosix()) {
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (permissions.stream().anyMatch(TOO_OPEN::contains)) {
            throw new ConfigException(
                    file
                            + ": open to others ("
                            + PosixFilePermissions.toString(permissions)
                            + "); run `chmod 600 "
                            + file
                            + "`");
        }
    }

    private static boolean isPosix() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    private static Bytes parse(Path file, String text) throws ConfigException {
        try {
            return PrivateKeyText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(file + ": " + e.getMessage());
        }
    }
}
