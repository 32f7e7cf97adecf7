package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A backup that {@code time-node archive} wrote. */
record LocalBackup(Path directory, Manifest manifest) {
    /** The file in an archive that names the backup that was added last. */
    private static final String LATEST = "latest";

    /** Reads the backup that was added last, and computes its manifest. */
    static LocalBackup latest(Path archive) throws IOException {
        Path directory = latestDirectory(archive);
        Path hashes = directory.resolve(Manifest.BLOCK_HASHES);
        if (!Files.exists(hashes)) {
            throw new ObjectStoreException(
                    "%s has no backup to upload: the node image is too old for object stores, so upgrade it"
                            .formatted(archive));
        }
        try {
            List<Manifest.Entry> files = new ArrayList<>();
            for (String name : fileNames(directory)) {
                files.add(Manifest.Entry.of(directory, name));
            }
            long height = Files.size(hashes) / Hash.LENGTH - 1;
            Hash genesis = genesisHash(directory.resolve(Manifest.GENESIS));
            return new LocalBackup(directory, new Manifest(genesis, height, blockHash(directory, height), files));
        } catch (IllegalArgumentException e) {
            throw new ObjectStoreException(
                    "the local backup %s is damaged (%s): run the backup again".formatted(directory, e.getMessage()),
                    e);
        }
    }

    /**
     * Returns the directory of the backup that was added last; the archive itself if the node is too old to name it.
     */
    static Path latestDirectory(Path archive) throws IOException {
        Path latest = archive.resolve(LATEST);
        return Files.exists(latest) ? archive.resolve(Files.readString(latest).strip()) : archive;
    }

    private static List<String> fileNames(Path directory) throws IOException {
        List<String> names = new ArrayList<>(List.of(Manifest.GENESIS, Manifest.BLOCK_HASHES));
        try (Stream<Path> files = Files.list(directory.resolve(Manifest.DATABASE))) {
            files.map(file -> Manifest.DATABASE + "/" + file.getFileName()).sorted().forEach(names::add);
        }
        if (names.size() > Manifest.MAX_FILES) {
            throw new ObjectStoreException(
                    "%s has %s files, and the limit for an object store is %s: back up to the claim only"
                            .formatted(directory, names.size(), Manifest.MAX_FILES));
        }
        for (String name : names) {
            long bytes = Files.size(directory.resolve(name));
            if (bytes > Manifest.MAX_FILE_BYTES) {
                throw new ObjectStoreException(
                        "%s has %s bytes, and the limit for one object is %s: back up to the claim only"
                                .formatted(directory.resolve(name), bytes, Manifest.MAX_FILE_BYTES));
            }
        }
        return names;
    }

    /** Reads the hash at a height that the backup in a directory has reached; zero if it is unknown. */
    static Hash blockHash(Path directory, long height) throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(Manifest.BLOCK_HASHES))) {
            in.skipNBytes(height * Hash.LENGTH);
            return new Hash(Bytes.of(in.readNBytes(Hash.LENGTH)));
        }
    }

    static Hash genesisHash(Path file) throws IOException {
        try {
            return Genesis.parse(Files.readString(file)).hash();
        } catch (IllegalArgumentException e) {
            throw new ObjectStoreException(
                    "%s is invalid (%s): provide the chain's genesis.json".formatted(file, e.getMessage()), e);
        }
    }
}
