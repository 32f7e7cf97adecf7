package io.timecoin.timenet.local.state;

import io.timecoin.api.file.Fsync;
import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Generates a masternode's key pair exactly once, because the genesis refers to it.
 *
 * <p>Both keys are written to a temporary folder that is then renamed, so they appear atomically.
 */
public final class KeyFolder {
    private KeyFolder() {}

    /** Returns a masternode's public key, generating the key pair if there is none. */
    public static PublicKey ensure(NodeFolder node) throws IOException {
        if (!Files.exists(node.identity())) {
            generate(node);
        }
        return PublicKey.fromHex(
                node.publicKey()
                        .orElseThrow(() ->
                                new IOException(
                                        node.identity()
                                                + " holds no public key; restore it from a"
                                                + " backup, or remove the network with timenet"
                                                + " down --data -n NAME")));
    }

    /** Removes the mark of an unused key once a node runs with it. A node before 1.8.0 would leave it there. */
    public static void markUsed(NodeFolder node) {
        try {
            new UnusedKeyMark(node.key()).remove();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void generate(NodeFolder node) throws IOException {
        Fsync.createDirectories(node.path());
        Path making = Files.createTempDirectory(node.path(), ".identity-", permissions("rwx------"));
        try {
            MasternodeKey key = MasternodeKey.generate();
            StateFiles.createSecret(making.resolve(NodeFolder.KEY), key.pem());
            Files.writeString(making.resolve(NodeFolder.PUBLIC_KEY), key.publicKey().toHex() + "\n");
            new UnusedKeyMark(making.resolve(NodeFolder.KEY)).give(key.publicKey().toHex());
            Fsync.rename(making, node.identity());
        } finally {
            StateFiles.deleteTree(making);
        }
    }

    private static FileAttribute<?> permissions(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }
}
