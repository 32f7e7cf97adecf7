package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.BlockId;
import io.timecoin.node.backup.BranchName;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.controller.objectstore.Bucket.Listed;
import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unreadable;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The backups of one chain in a bucket. Objects with other names are never read or deleted.
 *
 * <pre>
 * GENESIS_HASH/genesis.json
 * GENESIS_HASH/2026-11-01T030000Z-1a2b3c4d/manifest.json, the files that it lists, and possibly
 *     keys.json.gz.age and dropped
 * GENESIS_HASH/log/, the {@link LogFolder}
 * </pre>
 */
record ChainFolder(Bucket bucket, Hash genesis) implements Branches {
    static final String MANIFEST = "manifest.json";

    /** An empty object that marks a backup with blocks that a rewind dropped. */
    private static final String DROPPED = "dropped";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final Pattern NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z-[0-9a-f]{8}");

    /** Returns a name with a random part, so that concurrent uploads never share a folder. */
    static String newName(Instant now) {
        return TIME.format(now) + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Returns the key of a file or backup in the chain's folder. */
    String key(String name) {
        return genesis.toHex() + "/" + name;
    }

    String key(String backup, String file) {
        return key(backup + "/" + file);
    }

    String url(String name) {
        return bucket.location().url(key(name));
    }

    /** Returns the genesis hashes of the other chains below the prefix. */
    List<String> otherChains() {
        return chainsIn(bucket).stream().filter(other -> !other.equals(genesis)).map(Hash::toHex).toList();
    }

    /** Returns the genesis hashes of all chains below the prefix. */
    static List<Hash> chainsIn(Bucket bucket) {
        return bucket.folders("").stream().filter(name -> name.matches("[0-9a-f]{64}")).map(Hash::fromHex).toList();
    }

    /** Inspects the backups one by one, so that only one list of files is in memory. */
    List<StoredBackup> backups() {
        return bucket.folders(key("")).stream()
                .filter(NAME.asMatchPredicate())
                .flatMap(name -> inspect(name).stream())
                .toList();
    }

    /** Compares a backup's objects with its manifest; empty if there are none. */
    Optional<StoredBackup> inspect(String name) {
        Map<String, Listed> objects = bucket.objects(key(name, ""));
        Listed listed = objects.get(MANIFEST);
        if (listed == null) {
            return objects.values().stream()
                    .map(Listed::modified)
                    .max(Comparator.naturalOrder())
                    .map(lastWrite -> new Unfinished(name, lastWrite));
        }
        boolean dropped = objects.containsKey(DROPPED);
        if (listed.bytes() == 0 || listed.bytes() > Manifest.MAX_BYTES) {
            return Optional.of(new Unreadable(name, "is damaged (it has %s bytes)".formatted(listed.bytes()), dropped));
        }
        try {
            Manifest manifest = manifest(name);
            return Optional.of(
                    new Finished(
                            name,
                            manifest.height(),
                            manifest.head(),
                            listed.modified(),
                            dropped,
                            damage(manifest, objects)));
        } catch (IllegalArgumentException e) {
            return Optional.of(new Unreadable(name, String.valueOf(e.getMessage()), dropped));
        }
    }

    private static Optional<String> damage(Manifest manifest, Map<String, Listed> objects) {
        for (Manifest.Entry file : manifest.files()) {
            Listed object = objects.get(file.name());
            if (object == null) {
                return Optional.of(file.name() + " is missing");
            }
            if (object.bytes() != file.bytes()) {
                return Optional.of(
                        "%s has %s bytes instead of %s".formatted(file.name(), object.bytes(), file.bytes()));
            }
        }
        return Optional.empty();
    }

    Manifest manifest(String name) {
        return Manifest.parse(bucket.read(key(name, MANIFEST), 0, Manifest.MAX_BYTES), genesis);
    }

    @Override
    public Hash blockHash(Finished backup, long height) {
        String key = key(backup.name(), Manifest.BLOCK_HASHES);
        return new Hash(Bytes.of(bucket.read(key, height * Hash.LENGTH, Hash.LENGTH)));
    }

    /** Whether an undamaged backup has the block that begins a branch. */
    boolean hasFirstBlock(Finished backup, BranchName branch) {
        return branch.height() == 0
                || (branch.height() <= backup.height()
                        && BranchName.of(new BlockId(branch.height(), blockHash(backup, branch.height())))
                                .equals(branch));
    }

    void markDropped(String name) throws IOException {
        bucket.put(key(name, DROPPED), new byte[0]);
    }

    /** Removes the mark, and returns false if a lock still protects it. */
    boolean unmarkDropped(String name) {
        return bucket.delete(key(name, DROPPED));
    }

    /**
     * Deletes the manifest first, so that an interruption leaves nothing that counts as a backup. The manifest was
     * written last, so a lock protects it longest, and a locked backup stays whole.
     *
     * @return false if a lock stopped the deletion
     */
    boolean delete(String name) {
        if (!bucket.delete(key(name, MANIFEST))) {
            return false;
        }
        Set<String> files = bucket.objects(key(name, "")).keySet();
        for (String file : files) {
            boolean isOurs = Manifest.isFileName(file) || file.equals(BackupKeysFile.NAME);
            if (isOurs && !bucket.delete(key(name, file))) {
                return false;
            }
        }
        return !files.contains(DROPPED) || bucket.delete(key(name, DROPPED));
    }
}
