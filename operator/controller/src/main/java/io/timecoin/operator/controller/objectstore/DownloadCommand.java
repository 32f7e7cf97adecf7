package io.timecoin.operator.controller.objectstore;

import static io.timecoin.operator.controller.objectstore.ObjectStoreCommand.GENESIS;
import static io.timecoin.operator.platform.kubernetes.StoreOptions.GENESIS_HASH;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@link StoreOptions#DOWNLOAD}. */
final class DownloadCommand {
    @Parameters private Path target = Path.of("");
    @Mixin private LocationOptions options = new LocationOptions();

    @Option(names = GENESIS)
    private Optional<Path> genesisFile = Optional.empty();

    @Option(names = GENESIS_HASH)
    private Optional<String> genesisHash = Optional.empty();

    @Option(names = StoreOptions.FOLDER)
    private Optional<String> folder = Optional.empty();

    @Option(names = StoreOptions.LAST_ENTRY)
    private Optional<String> lastEntry = Optional.empty();

    @Option(names = StoreOptions.NETWORK)
    private Optional<String> network = Optional.empty();

    @Option(names = StoreOptions.ONLY_FIND)
    private boolean onlyFinds;

    String run() throws IOException {
        boolean isSearch = network.isPresent() && genesisFile.isEmpty() && genesisHash.isEmpty();
        Optional<Hash> named = isSearch ? Optional.empty() : Optional.of(genesis());
        try (Bucket bucket = Bucket.open(options.location())) {
            Hash genesis = named.orElseGet(() -> chainOf(network.orElseThrow(), bucket));
            Download download = new Download(new ChainFolder(bucket, genesis), target, network.isPresent());
            return onlyFinds
                    ? StoreOptions.LAST_ENTRY + " " + download.findEnd(folder)
                    : download.run(folder, lastEntry);
        }
    }

    /** Returns the only chain below the prefix whose genesis has this network's name. */
    static Hash chainOf(String network, Bucket bucket) {
        List<Hash> all = ChainFolder.chainsIn(bucket);
        List<Hash> own = all.stream().filter(chain -> isOf(network, new ChainFolder(bucket, chain))).toList();
        if (own.size() != 1) {
            throw new ObjectStoreException(
                    "%s has %d chains of a network named %s: check the url, or name one with %s. Found: %s"
                            .formatted(
                                    bucket.location().url(""),
                                    own.size(),
                                    network,
                                    StoreOptions.GENESIS_HASH,
                                    Download.list(all.stream().map(Hash::toHex).toList())));
        }
        return own.getFirst();
    }

    /** A chain whose genesis cannot be read may be the wanted one, so it counts. */
    private static boolean isOf(String network, ChainFolder chain) {
        String key = chain.key(Manifest.GENESIS);
        Bucket.Listed listed = chain.bucket().objects(key).get("");
        if (listed == null || listed.bytes() == 0) {
            return true;
        }
        try {
            return Genesis.parse(Bytes.wrap(chain.bucket().read(key, 0, Manifest.MAX_BYTES)).toUtf8())
                    .network()
                    .equals(network);
        } catch (IllegalArgumentException damaged) {
            return true;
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
