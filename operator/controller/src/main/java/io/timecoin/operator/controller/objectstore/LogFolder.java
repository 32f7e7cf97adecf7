package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogName;
import io.timecoin.node.crypto.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The logs of one chain's continuous backup in a bucket. Objects with other names are never read or deleted.
 *
 * <pre>
 * GENESIS_HASH/log/BRANCH/HEIGHT-NUMBER-DIGEST.log
 * GENESIS_HASH/log/BRANCH/HEIGHT-NUMBER-DIGEST.keys.json.gz.age
 * </pre>
 */
record LogFolder(ChainFolder chain) {
    private static final String FOLDER = "log/";

    List<BranchName> branches() {
        return chain.bucket().folders(chain.key(FOLDER)).stream()
                .flatMap(name -> BranchName.parse(name).stream())
                .toList();
    }

    String key(BranchName branch, LogName name) {
        return key(branch) + name;
    }

    private String key(BranchName branch) {
        return chain.key(FOLDER + branch + "/");
    }

    String url(BranchName branch, LogName name) {
        return chain.bucket().location().url(key(branch, name));
    }

    /** Passes each object of a log on, with one page of the listing in memory. */
    void forEach(BranchName branch, BiConsumer<LogName, Bucket.Listed> action) {
        chain.bucket()
                .forEach(
                        key(branch),
                        (text, listed) -> LogName.parse(text).ifPresent(name -> action.accept(name, listed)));
    }

    LogListing list(BranchName branch) {
        return list(branch, _ -> true);
    }

    LogListing list(BranchName branch, Predicate<LogName> counts) {
        AtomicReference<LogListing> listing = new AtomicReference<>(LogListing.EMPTY);
        forEach(
                branch,
                (name, listed) ->
                        listing.updateAndGet(known -> counts.test(name) ? known.with(name, listed.modified()) : known));
        return Objects.requireNonNull(listing.get());
    }

    /** Returns the entries that a restore from a full copy of this height reads, oldest first. */
    List<LogName> entriesWith(BranchName branch, long copyHeight) {
        List<LogName> entries = new ArrayList<>();
        forEach(
                branch,
                (name, _) -> {
                    if (name.isEntry() && name.isNeededWith(copyHeight)) {
                        entries.add(name);
                    }
                });
        return entries.stream().sorted().toList();
    }

    /** Reads an entry; empty if it is damaged. */
    Optional<LogEntry> read(BranchName branch, LogName name) {
        String key = key(branch, name);
        if (chain.bucket().has(key, 0)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    LogEntry.parse(branch, name, Bytes.wrap(chain.bucket().read(key, 0, LogEntry.MAX_BYTES))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    boolean has(BranchName branch, LogName name) {
        return !chain.bucket().objects(key(branch, name)).isEmpty();
    }

    void put(BranchName branch, LogName name, Bytes content) throws IOException {
        chain.bucket().put(key(branch, name), content.toArrayUnsafe());
    }

    /**
     * Deletes what no restore from a copy of this height or above reads. The newest keys of a log stay, unless nothing
     * else does and the chain has left that branch. Another branch's log that is still being written stays whole,
     * because the new copy may be that of a rehearsal.
     *
     * @param made the newest copy
     * @return how many objects it deleted; a later call deletes those that a lock still protects
     */
    int deleteBelow(long copyHeight, StoredBackup.Finished made) {
        AtomicInteger deleted = new AtomicInteger();
        List<BranchName> branches = branches();
        Optional<BranchName> current =
                branches.stream()
                        .filter(branch -> chain.hasFirstBlock(made, branch))
                        .max(Comparator.comparingLong(BranchName::height));
        for (BranchName branch : branches) {
            LogListing listing = list(branch);
            boolean isCurrent = current.equals(Optional.of(branch));
            if (!isCurrent && listing.written().isAfter(made.finished().minus(Upload.ABANDONED_AFTER))) {
                continue;
            }
            boolean isInUse = isCurrent || listing.last().filter(last -> last.isNeededWith(copyHeight)).isPresent();
            Optional<LogName> keys = listing.keys().filter(_ -> isInUse);
            forEach(
                    branch,
                    (name, _) -> {
                        if (!name.isNeededWith(copyHeight)
                                && name.number() <= listing.number()
                                && !keys.equals(Optional.of(name))
                                && chain.bucket().delete(key(branch, name))) {
                            deleted.incrementAndGet();
                        }
                    });
        }
        return deleted.get();
    }
}
