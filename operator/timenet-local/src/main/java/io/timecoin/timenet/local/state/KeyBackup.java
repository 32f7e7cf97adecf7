package io.timecoin.timenet.local.state;

import io.timecoin.api.file.Fsync;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Backs up the keys of a deleted network whose chain continues: they own its collateral, change and rewards. */
public final class KeyBackup {

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private KeyBackup() {}

    /**
     * Durably copies the funding key and every masternode's key to a new folder.
     *
     * @return that folder; empty for a network that only ever had full nodes
     */
    public static Optional<Path> save(CliContext context, NetworkFolder network) {
        List<NodeFolder> masternodes = network.allNodes().stream().filter(KeyBackup::mayOwnCoins).toList();
        if (masternodes.isEmpty()) {
            return Optional.empty();
        }
        Path keys = context.directories().retainedKeys();
        String name = network.name() + "-" + STAMP.format(context.clock().instant());
        try {
            Fsync.createDirectories(keys);
            Path folder = createFolder(keys, name);
            copy(network.fundingKey(), folder.resolve("funding.pem"));
            for (NodeFolder masternode : masternodes) {
                copy(masternode.key(), folder.resolve(masternode.name() + ".pem"));
            }
            Fsync.nameOf(folder);
            return Optional.of(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a folder that only its owner can read. A number is added if the name is taken. */
    private static Path createFolder(Path keys, String name) throws IOException {
        Path folder = keys.resolve(name);
        for (int number = 2; Files.exists(folder); number++) {
            folder = keys.resolve(name + "-" + number);
        }
        return Files.createDirectory(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** The tier of a node that was scaled away is not recorded. */
    private static boolean mayOwnCoins(NodeFolder node) {
        return node.assignment().filter(place -> place.tier() == Tier.NONE).isEmpty();
    }

    private static void copy(Path key, Path copy) throws IOException {
        Optional<String> pem = StateFiles.readText(key);
        if (pem.isPresent()) {
            StateFiles.createSecret(copy, pem.get());
        }
    }
}
