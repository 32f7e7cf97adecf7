package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.backup.BlockId;
import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogName;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The end of one branch's log, and the only place that decides what is written next and in which order
 * (continuous-backup.md). It does no I/O. A writer adopts a new tail only once the store has acknowledged the write.
 *
 * @param last the newest entry that is known to be in the store
 * @param keys the digest of the newest keys that are known to be in the store
 * @param number that of the newest object
 */
record LogTail(BranchName branch, LogSource.Cursor cursor, Optional<LogName> last, Optional<String> keys, long number) {
    /** One write, and the tail once it has succeeded. */
    record Put(LogName name, Bytes content, LogTail then) {}

    /**
     * Begins a log that has no entry.
     *
     * @param base the head of a full copy, or the genesis
     */
    static LogTail startingAt(BranchName branch, BlockId base, LogListing listing) {
        return of(branch, new LogSource.Cursor(base, Set.of()), listing);
    }

    /** Continues after the last entry, even if a full copy is newer, so that the older copies keep a whole log. */
    static LogTail resuming(LogEntry last, LogListing listing) {
        Set<Hash> payments = last.payments().stream().map(LogEntry.LoggedPayment::txid).collect(Collectors.toSet());
        return of(last.branch(), new LogSource.Cursor(last.head(), payments), listing);
    }

    private static LogTail of(BranchName branch, LogSource.Cursor cursor, LogListing listing) {
        return new LogTail(branch, cursor, listing.last(), listing.keys().map(LogName::digest), listing.number());
    }

    /**
     * Returns the writes for an increment, which must be performed in order and not beyond a failure.
     *
     * @param keysFile as read after the increment was cut, so that it has the keys of every masternode in its blocks
     */
    List<Put> plan(LogSource.Increment increment, Optional<Bytes> keysFile, Instant now) {
        if (!increment.entry().branch().equals(branch) || !increment.entry().parent().equals(cursor.head())) {
            throw new IllegalArgumentException("the increment does not continue this log");
        }
        List<Put> puts = new ArrayList<>();
        // Voters that wait for their rewind block confirm nothing, so a rehearsal leaves the real log's keys alone.
        boolean isLive = !increment.entry().isEmpty() || increment.entry().confirmedAt().isPresent();
        keysFile.filter(file -> isLive && !keys.equals(Optional.of(LogName.digestOf(file))))
                .ifPresent(file -> puts.add(putKeys(file, now)));
        if (!increment.entry().isEmpty()) {
            puts.add((puts.isEmpty() ? this : puts.getLast().then()).putEntry(increment, now));
        }
        return puts;
    }

    private Put putKeys(Bytes file, Instant now) {
        LogName name = LogName.of(cursor.head().height(), nextNumber(now), file, LogName.Kind.KEYS);
        return new Put(name, file, new LogTail(branch, cursor, last, Optional.of(name.digest()), name.number()));
    }

    private Put putEntry(LogSource.Increment increment, Instant now) {
        LogEntry entry = increment.entry().after(last);
        Bytes content = entry.toBytes();
        LogName name = LogName.of(entry.head().height(), nextNumber(now), content, LogName.Kind.ENTRY);
        return new Put(name, content, new LogTail(branch, increment.cursor(), Optional.of(name), keys, name.number()));
    }

    /**
     * Returns the tail after a write that has failed, and may have reached the store all the same. Keys that may have
     * become the newest ones no longer count as known.
     */
    LogTail afterFailed(Put put) {
        return new LogTail(branch, cursor, last, keys.filter(_ -> put.name().isEntry()), put.name().number());
    }

    private long nextNumber(Instant now) {
        return Math.max(number + 1, now.toEpochMilli());
    }
}
