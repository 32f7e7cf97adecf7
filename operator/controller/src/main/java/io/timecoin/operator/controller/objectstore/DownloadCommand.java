package io.timecoin.operator.controller.objectstore;

import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.GENESIS;
import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.GENESIS_HASH;

import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@link ObjectStoreCommand#DOWNLOAD}. */
final class DownloadCommand {
    @Parameters private Path target = Path.of("");
    @Mixin private LocationOptions options = new LocationOptions();

    @Option(names = GENESIS)
    private Optional<Path> genesisFile = Optional.empty();

    @Option(names = GENESIS_HASH)
    private Optional<String> genesisHash = Optional.empty();

    @Option(names = ObjectStoreCommand.FOLDER)
    private Optional<String> folder = Optional.empty();

    String run() throws IOException {
        Hash genesis = genesis();
        try (Bucket bucket = Bucket.open(options.location())) {
            return new Download(new ChainFolder(bucket, genesis), target).run(folder);
        }
    }

    private Hash genesis() throws IOException {
        if (genesisFile.isPresent() == genesisHash.isPresent()) {
            throw new ObjectStoreException("name the chain with either %s or %s".formatted(GENESIS, GENESIS_HASH));
        }
        if (genesisFile.isPresent()) {
            return LocalBackup.genesisHash(genesisFile.get());
        }
        String hex = genesisHash.orElseThrow();
        if (!hex.matches("\\p{XDigit}{64}")) {
            throw new ObjectStoreException("%s is %s: give 64 hexadecimal digits".formatted(GENESIS_HASH, hex));
        }
        return Hash.fromHex(hex);
    }
}
