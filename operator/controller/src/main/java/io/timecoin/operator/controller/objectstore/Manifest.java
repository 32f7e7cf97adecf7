package io.timecoin.operator.controller.objectstore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Describes a backup and lists its files. It is uploaded last, so a backup without one does not count.
 *
 * @param head the hash of the block at {@code height}
 */
record Manifest(Hash genesis, long height, Hash head, List<Entry> files) {
    static final String GENESIS = "genesis.json";

    /** The hash of each block from height 0, or zeros if unknown. It shows which backups are on one branch. */
    static final String BLOCK_HASHES = "block-hashes";

    /** The directory of the node's database. */
    static final String DATABASE = "chain";

    /** The most that S3 accepts in one PUT. The database's files have about 16 MB. */
    static final long MAX_FILE_BYTES = 5L << 30;

    /** Bounds the memory of a manifest and of a listing; it allows a chain of about 800 GB. */
    static final int MAX_FILES = 50_000;

    /** Room for {@link #MAX_FILES} entries with the longest names. */
    static final int MAX_BYTES = 10 << 20;

    private static final int FORMAT = 1;

    /** The only files that a manifest lists: no key of a node, and no path that leaves the backup. */
    private static final Pattern FILE_NAME = Pattern.compile("genesis\\.json|block-hashes|chain/\\w[\\w.-]{0,63}");

    record Entry(String name, long bytes, Hash sha256) {
        Entry {
            if (!isFileName(name)) {
                throw new IllegalArgumentException("\"%s\" is not a file of a backup".formatted(name));
            }
        }

        /** Reads a file of a local backup. */
        static Entry of(Path backup, String name) throws IOException {
            try (InputStream in = Files.newInputStream(backup.resolve(name))) {
                MessageDigest digest = Sha256.newDigest();
                long bytes = in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
                return new Entry(name, bytes, new Hash(Bytes.of(digest.digest())));
            }
        }
    }

    Manifest {
        files = List.copyOf(files);
        // A damaged height would decide what is restored and deleted.
        long hashBytes = (height + 1) * Hash.LENGTH;
        if (height < 0
                || files.stream().noneMatch(file -> file.name().equals(BLOCK_HASHES) && file.bytes() == hashBytes)) {
            throw new IllegalArgumentException(
                    "the size of %s does not match height %s".formatted(BLOCK_HASHES, height));
        }
        if (files.stream().noneMatch(file -> file.name().startsWith(DATABASE + "/"))) {
            throw new IllegalArgumentException("it has no database");
        }
    }

    static boolean isFileName(String name) {
        return FILE_NAME.matcher(name).matches();
    }

    byte[] toJson() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("format", FORMAT).put("genesis", genesis.toHex()).put("height", height).put("head", head.toHex());
        ArrayNode entries = root.putArray("files");
        for (Entry file : files) {
            entries.addObject()
                    .put("name", file.name())
                    .put("bytes", file.bytes())
                    .put("sha256", file.sha256().toHex());
        }
        return (root + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Parses a manifest of the given chain.
     *
     * @throws IllegalArgumentException with a predicate for a message: "is damaged (…)" or "has format …"
     */
    static Manifest parse(byte[] json, Hash genesis) {
        JsonNode root;
        try {
            root = new JsonMapper().readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException("is damaged (it is not JSON)", e);
        }
        if (root.path("format").asLong() > FORMAT) {
            throw new IllegalArgumentException(
                    "has format %s, which needs a newer operator".formatted(root.path("format")));
        }
        try {
            if (number(root, "format") != FORMAT || !hash(root, "genesis").equals(genesis)) {
                throw new IllegalArgumentException("it is not a manifest of this chain");
            }
            return new Manifest(
                    genesis,
                    number(root, "height"),
                    hash(root, "head"),
                    root.path("files")
                            .valueStream()
                            .map(file ->
                                    new Entry(file.path("name").asText(), number(file, "bytes"), hash(file, "sha256")))
                            .toList());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is damaged (%s)".formatted(e.getMessage()), e);
        }
    }

    private static long number(JsonNode parent, String field) {
        if (!parent.path(field).isIntegralNumber()) {
            throw new IllegalArgumentException(field + " is not a number");
        }
        return parent.path(field).longValue();
    }

    private static Hash hash(JsonNode parent, String field) {
        String hex = parent.path(field).asText();
        if (!hex.matches("\\p{XDigit}{64}")) {
            throw new IllegalArgumentException(field + " is not a hash");
        }
        return Hash.fromHex(hex);
    }
}
