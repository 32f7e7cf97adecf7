package io.timecoin.node.rpc;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.rpc.http.BearerToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Set;

/**
 * The RPC credential that a node generates at each start and writes to a file that only its user can read. That user's
 * programs need no configuration, and other local users have no access.
 */
public final class Cookie {
    /** The file's name in the data directory. */
    public static final String FILE_NAME = "rpc.cookie";

    /** The file in which Bitcoin Core clients expect {@code user:password}. */
    private static final String BITCOIN_FILE_NAME = ".cookie";

    private static final String BITCOIN_USER = "__cookie__:";

    private static final int SECRET_BYTES = 32;

    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private Cookie() {}

    /**
     * Writes a new secret, replacing that of an earlier start, and returns it.
     *
     * @throws IOException if the file cannot be written; the message names it
     */
    public static BearerToken create(Path dataDir) throws IOException {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = Bytes.of(random).toHex();
        write(dataDir, BITCOIN_FILE_NAME, BITCOIN_USER + secret);
        write(dataDir, FILE_NAME, secret + "\n");
        return new BearerToken(secret);
    }

    private static void write(Path folder, String name, String text) throws IOException {
        Path fresh = Files.createTempFile(folder, FILE_NAME, ".new", OWNER_ONLY);
        Files.writeString(fresh, text);
        Files.move(fresh, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
