package io.timecoin.node.store.error;

import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Signals that the store is unusable. It is unchecked because every caller does the same: it stops the process with
 * this one-line message, which gives the problem and the remedy. No data has been discarded.
 */
public final class StoreException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    /** Suffix of RocksDB's lock file; its error messages name the file that it could not use. */
    private static final String DATABASE_LOCK = "/LOCK";

    /** The possible causes. */
    public enum Reason {
        /** A file is torn, a checksum differs, or the data is inconsistent. */
        CORRUPT,
        /** The data belongs to another network. */
        FOREIGN_GENESIS,
        /** The data belongs to another masternode key. */
        WRONG_KEY,
        /** The operator does not trust the chain, or the masternodes have not certified it. */
        NOT_TRUSTED,
        /** A pruned copy does not prove its voters from the genesis, so it needs a trusted block. */
        UNPROVEN,
        /** A newer node version has migrated the format. */
        NEWER_FORMAT,
        /** The format is older than any that this version supports. */
        OLDER_FORMAT,
        /** The store lacks the requested block or its proof. */
        NO_SUCH_HEIGHT,
        /** Another process has the store open. */
        IN_USE,
        /** The disk is full, or the quota of the node's user is exhausted. */
        NO_SPACE,
        /** The directory cannot be created, read or written. */
        NOT_WRITABLE
    }

    private final Reason reason;
    private final String problem;
    private final String remedy;

    private StoreException(Reason reason, Path directory, String problem, String remedy) {
        super("data in " + directory + ": " + problem + ". " + remedy);
        this.reason = reason;
        this.problem = problem;
        this.remedy = remedy;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns what is wrong, without the directory and the remedy. */
    public String problem() {
        return problem;
    }

    /** Returns the same error with one more sentence of advice. */
    public StoreException withAlternative(Path directory, String advice) {
        return withRemedy(directory, remedy + ". " + advice);
    }

    /** Returns the same problem with the remedy that fits the caller's command. */
    public StoreException withRemedy(Path directory, String remedy) {
        return new StoreException(reason, directory, problem, remedy).withCause(this);
    }

    /** Translates a RocksDB error into a problem and a remedy for the operator. */
    public static StoreException ofDatabaseError(Path directory, RocksDBException error) {
        String text = String.valueOf(error.getMessage());
        Status status = error.getStatus();
        if (status == null || status.getCode() != Status.Code.IOError) {
            return corrupt(directory, text, error);
        }
        if (status.getSubCode() == Status.SubCode.NoSpace) {
            return noSpace(directory, error);
        }
        return switch (DiskProbe.of(directory)) {
            case NO_SPACE -> noSpace(directory, error);
            case FORBIDDEN -> notWritable(directory, text, error);
            case OK -> {
                if (text.contains("Permission denied")) {
                    yield notWritable(directory, text, error);
                }
                yield text.contains(DATABASE_LOCK) ? inUse(directory, "") : corrupt(directory, text, error);
            }
        };
    }

    public static StoreException corrupt(Path directory, String what) {
        return new StoreException(
                Reason.CORRUPT,
                directory,
                "the store is damaged (" + what + ")",
                "Restore the disk, or run `time-node resync` to keep the damaged files aside"
                        + " and fetch the chain from peers again");
    }

    public static StoreException votesUnreadable(Path directory, StoreException cause) {
        return new StoreException(
                        Reason.CORRUPT,
                        directory,
                        "the key's signing state cannot be read, so it might double-sign",
                        "Restore the disk, or wait until the network has advanced by one height and"
                                + " run `time-node resync --forget-votes`")
                .withCause(cause);
    }

    public static StoreException noStore(Path directory) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                directory,
                "there is no store",
                "Check the path; a node creates its store when it first starts");
    }

    /** Refuses to replace or delete something that no backup has written. */
    public static StoreException foreignFile(Path file) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                file,
                "a backup needs this name, but did not write what is there; nothing was deleted",
                "Move it away, or name another directory");
    }

    public static StoreException noBackup(Path directory, String genesis) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                directory,
                "there is no store, and no backup of the chain " + genesis,
                "Name a directory that `time-node backup` or `time-node archive` wrote");
    }

    /**
     * Reports a gap or an invalid entry in the log of a continuous backup.
     *
     * @param intact names the entry before it
     */
    public static StoreException brokenLog(Path directory, String problem, String intact) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                directory,
                problem,
                "To restore up to there and lose all that follows, pass --last-entry %s, or set it as spec.restore.lastEntry"
                        .formatted(intact));
    }

    /** Reports that backups cannot be ordered, and why. */
    public static StoreException noNewestBackup(Path directory, String cause) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                directory,
                "cannot tell which backup is the newest: " + cause,
                "Name the directory of the backup to restore; on Kubernetes, in spec.restore.folder");
    }

    public static StoreException foreignGenesis(Path directory, String found, String wanted) {
        return new StoreException(
                Reason.FOREIGN_GENESIS,
                directory,
                "it belongs to the network with genesis " + found + ", not " + wanted,
                "Set dataDir to this network's own directory, or genesisFile to the genesis of the" + " data");
    }

    public static StoreException wrongKey(Path directory, String found, String wanted) {
        return new StoreException(
                Reason.WRONG_KEY,
                directory,
                "it belongs to the masternode key " + found + ", not " + wanted,
                "Set keyFile to that key (`time-node keys show FILE` prints the public key), or"
                        + " dataDir to this key's own directory");
    }

    public static StoreException untrusted(Path directory, long height, String found, String wanted) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                directory,
                "its block " + height + " is " + found + ", not the trusted " + wanted,
                "Compare sync.trustedHash with a source that you trust. If it is right, these data are"
                        + " from a different chain: move them aside and sync again");
    }

    /** Reports that a backup or a snapshot ends below the trusted block. */
    public static StoreException endsBelowTrusted(Path place, long head, long trusted) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                place,
                "it ends at block " + head + ", below the trusted block " + trusted,
                "Use a newer one, or trust an earlier block");
    }

    public static StoreException unproven(Path directory, long height, String why) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                directory,
                "the masternodes have not certified its block " + height + " (" + why + ")",
                "Use a backup from another node");
    }

    /** Reports a payment or a finality certificate that no honest node would have stored. */
    public static StoreException forged(Path directory, String what, String why) {
        return new StoreException(
                Reason.NOT_TRUSTED, directory, what + " is invalid (" + why + ")", "Use a backup from another node");
    }

    /**
     * Reports that the pruned part of a copy does not lead to its voters, and which trusted blocks would do instead.
     */
    public static StoreException unprovenVoters(Path directory, String why, long from, long head) {
        return new StoreException(
                Reason.UNPROVEN,
                directory,
                "it does not prove its voters (" + why + ")",
                from > head
                        ? "Its last block changed the masternodes, so no trusted block can prove them: use a later backup"
                        : "Use a backup from another node, or set sync.trustedHeight to a height from %d to %d and sync.trustedHash to that block's hash from a source that you trust"
                                .formatted(from, head));
    }

    /** Refuses an unproven copy whose trusted block does not commit to the membership. */
    public static StoreException votersNotCommitted(Path directory, long trusted) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                directory,
                "it does not prove its voters, and the trusted block "
                        + trusted
                        + " does not name them, because it precedes rule set 3",
                "Trust a block of rule set 3. If the backup has none and nobody else could have changed it, add --trust-voters");
    }

    /** Reports a backup that was written, but that a restore with the same settings would refuse. */
    public static StoreException unprovenBackup(Path backup, String description) {
        return new StoreException(
                Reason.UNPROVEN,
                backup,
                "the backup was written, but is " + description,
                "Keep your earlier backups, and see \"Unproven backups\" in docs/reference/backup-reference.md");
    }

    /** Reports a format that is too new, with the last finalized version if the store records one. */
    public static StoreException newerFormat(Path directory, int found, int supported, Optional<String> finalVersion) {
        return new StoreException(
                Reason.NEWER_FORMAT,
                directory,
                "it has format " + found + " and this version reads up to " + supported,
                "Run "
                        + finalVersion.map(version -> "version " + version).orElse("the version that wrote it")
                        + " or a later one, or go back with `time-node restore` and a backup from"
                        + " before");
    }

    /** Refuses a command of root that would leave files that the owner cannot write. */
    public static StoreException otherOwner(Path directory, String owner, String command) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                directory,
                "it belongs to the user " + owner + ", who could not use the files that root writes",
                "Run `sudo -u " + owner + " " + command + "`");
    }

    /** Refuses to replace a database that is a symbolic link, because the new one would be on another disk. */
    public static StoreException linkedStore(Path directory, String database) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                directory,
                database + " is a symbolic link, which this command would replace",
                "Set dataDir to a directory on the link's disk, move the store there as "
                        + database
                        + ", and try again");
    }

    public static StoreException backupExists(Path directory) {
        return new StoreException(
                Reason.NOT_WRITABLE,
                directory,
                "there is a backup already",
                "Name another directory, one for each backup");
    }

    public static StoreException fileExists(Path file) {
        return new StoreException(
                Reason.NOT_WRITABLE, file, "the file already exists", "Name another file, or remove this one");
    }

    public static StoreException noSnapshot(Path file) {
        return new StoreException(Reason.NOT_WRITABLE, file, "there is no such file", "Check the path");
    }

    public static StoreException badSnapshot(Path file, String what) {
        return new StoreException(
                Reason.CORRUPT,
                file,
                "the snapshot is damaged (" + what + ")",
                "Copy it again from its source, or export a new one");
    }

    public static StoreException snapshotVersion(Path file, int found, int known) {
        return new StoreException(
                found > known ? Reason.NEWER_FORMAT : Reason.OLDER_FORMAT,
                file,
                "the snapshot has version " + found + " and this node reads " + known,
                "Export one with the same node version");
    }

    public static StoreException foreignSnapshot(Path file, String found, String wanted) {
        return new StoreException(
                Reason.FOREIGN_GENESIS,
                file,
                "the snapshot belongs to the network with genesis " + found + ", not " + wanted,
                "Use a snapshot from a node of this network");
    }

    public static StoreException unprovenSnapshot(Path file, long height, String why) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                file,
                "the snapshot does not prove its block " + height + " (" + why + ")",
                "Do not use it; get a snapshot from another node");
    }

    public static StoreException utxoMismatch(Path file, String found, String certified) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                file,
                "the outputs of the snapshot are " + found + ", and its block is certified with " + certified,
                "Do not use it; get a snapshot from another node");
    }

    public static StoreException snapshotAboveTrusted(Path file, long lowest, long trusted) {
        return new StoreException(
                Reason.NOT_TRUSTED,
                file,
                "the headers of the snapshot go down to " + lowest + " and not to the trusted block " + trusted,
                "Export one from a node that keeps all blocks, or trust a later block");
    }

    public static StoreException noSuchHeight(Path directory, long height, String why) {
        return new StoreException(
                Reason.NO_SUCH_HEIGHT,
                directory,
                "cannot export a snapshot at height " + height + " (" + why + ")",
                "Name another height, or use a node that keeps all blocks");
    }

    public static StoreException busy(Path directory) {
        return new StoreException(
                Reason.IN_USE,
                directory,
                "the node writes faster than its data can be opened",
                "Try again when it has caught up with the chain");
    }

    /** Reports a store that cannot be copied, because its coins are incomplete. */
    public static StoreException rebuilding(Path directory) {
        return new StoreException(
                Reason.IN_USE,
                directory,
                "a rebuild of the data is unfinished",
                "Try again when the node is ready; if it is stopped, start it or run `time-node rebuild`");
    }

    /** Reports a locked store; {@code owner} is the holder's PID, or empty if unknown. */
    public static StoreException inUse(Path directory, String owner) {
        return new StoreException(
                Reason.IN_USE,
                directory,
                "another process" + (owner.isEmpty() ? "" : " (pid " + owner + ")") + " uses it",
                "Stop that process, or set dataDir to another directory");
    }

    /** Translates a file system error into a problem and a remedy for the operator. */
    public static StoreException ofFileError(Path directory, IOException error) {
        String text = FileErrors.describe(error);
        return DiskProbe.of(directory) == DiskProbe.NO_SPACE
                ? noSpace(directory, error)
                : notWritable(directory, text, error);
    }

    static StoreException noSpace(Path directory, Throwable cause) {
        return new StoreException(
                        Reason.NO_SPACE,
                        directory,
                        "no space is left on the disk, or for the node's user",
                        "Free some or grow the volume (`df -h "
                                + directory
                                + "` shows it), then start the node again; nothing is lost")
                .withCause(cause);
    }

    static StoreException notWritable(Path directory, String what, Throwable cause) {
        return new StoreException(
                        Reason.NOT_WRITABLE,
                        directory,
                        "it cannot be created, read or written (" + what + ")",
                        ForeignFiles.remedy(directory)
                                .orElse(
                                        "Set dataDir to a directory that the node's user owns, on a disk mounted for writing"))
                .withCause(cause);
    }

    public static StoreException corrupt(Path directory, String what, Throwable cause) {
        return corrupt(directory, what).withCause(cause);
    }

    private StoreException withCause(Throwable cause) {
        initCause(cause);
        return this;
    }
}
