package io.timecoin.node.backup;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One object of a continuous backup (continuous-backup.md). Blocks and payments stay encoded, so that an operator
 * uploads those of any node release. Only a restore decodes them, and it trusts nothing but their signatures.
 *
 * @param previous the entry that was in the store before this one was written; empty for the first of a log
 * @param parent the block below the first of {@code blocks}
 * @param payments final ones that are in no block up to {@link #head}, parents first
 * @param confirmedAt when the mirror last asked its peers and got all that they called final
 * @param isComplete whether the log then has all that the mirror had
 */
public record LogEntry(
        BranchName branch,
        Optional<LogName> previous,
        BlockId parent,
        List<LoggedBlock> blocks,
        List<LoggedPayment> payments,
        Optional<Instant> confirmedAt,
        boolean isComplete) {
    /** A mirror adds no further block or payment to an entry of this size. */
    public static final int TARGET_BYTES = 4 << 20;

    /** Room for a full block beyond {@link #TARGET_BYTES}, with the certificate of the largest voter set. */
    public static final int MAX_BYTES = 12 << 20;

    private static final Bytes MAGIC = Bytes.utf8("TIMELOG");
    private static final int FORMAT = 1;
    private static final int LEAST_ITEM_BYTES = Hash.LENGTH + 2 * Long.BYTES;

    /** A block with its commit certificate. */
    public record LoggedBlock(Hash hash, Bytes block, Bytes certificate) {
        /** Returns its size in an entry, in bytes. */
        public long size() {
            return (long) LEAST_ITEM_BYTES + block.length() + certificate.length();
        }
    }

    /** A payment with its finality certificate. */
    public record LoggedPayment(Hash txid, Bytes transaction, Bytes certificate) {
        /** Returns its size in an entry, in bytes. */
        public long size() {
            return (long) LEAST_ITEM_BYTES + transaction.length() + certificate.length();
        }
    }

    public LogEntry {
        blocks = List.copyOf(blocks);
        payments = List.copyOf(payments);
    }

    /** Returns the newest block of the log once this entry is in it. */
    public BlockId head() {
        return blocks.isEmpty() ? parent : new BlockId(parent.height() + blocks.size(), blocks.getLast().hash());
    }

    /** Returns the hash that the entry states for a height from {@link #parent} to {@link #head}. */
    public Optional<Hash> hashAt(long height) {
        if (height < parent.height() || height > head().height()) {
            return Optional.empty();
        }
        int above = Math.toIntExact(height - parent.height());
        return Optional.of(above == 0 ? parent.hash() : blocks.get(above - 1).hash());
    }

    public boolean isEmpty() {
        return blocks.isEmpty() && payments.isEmpty();
    }

    /** Returns the time up to which a log that ends with this entry has everything that was final. */
    public Optional<Instant> completeUntil() {
        return confirmedAt.filter(_ -> isComplete);
    }

    public LogEntry after(Optional<LogName> entry) {
        return new LogEntry(branch, entry, parent, blocks, payments, confirmedAt, isComplete);
    }

    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter();
        write(out);
        return out.toBytes();
    }

    void write(BincodeWriter out) {
        out.raw(MAGIC).u8(FORMAT).text(branch.toString()).text(previous.map(LogName::toString).orElse(""));
        parent.write(out);
        out.u64(confirmedAt.map(Instant::toEpochMilli).orElse(0L)).bool(isComplete);
        out.list(blocks, one -> out.raw(one.hash().bytes()).bytes(one.block()).bytes(one.certificate()));
        out.list(payments, one -> out.raw(one.txid().bytes()).bytes(one.transaction()).bytes(one.certificate()));
    }

    /**
     * Decodes the object of this name in the log of this branch.
     *
     * @throws IllegalArgumentException if it is malformed, or does not belong there
     */
    public static LogEntry parse(BranchName branch, LogName name, Bytes image) {
        if (!name.digest().equals(LogName.digestOf(image))) {
            throw new IllegalArgumentException("its content does not have the digest in its name");
        }
        LogEntry entry = fromBytes(image);
        if (!entry.branch().equals(branch) || entry.head().height() != name.height()) {
            throw new IllegalArgumentException("it is of another branch or height than its name says");
        }
        return entry;
    }

    /**
     * Decodes the output of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static LogEntry fromBytes(Bytes image) {
        return BincodeReader.readAll(image, LogEntry::read);
    }

    static LogEntry read(BincodeReader in) {
        if (!in.raw(MAGIC.length()).equals(MAGIC)) {
            throw in.malformed("it is no entry of a log");
        }
        int format = in.u8();
        if (format != FORMAT) {
            throw in.malformed("it has format " + format + ", which needs a newer release");
        }
        BranchName branch = BranchName.read(in);
        Optional<LogName> previous =
                Optional.of(in.text())
                        .filter(text -> !text.isEmpty())
                        .map(text -> LogName.parse(text).orElseThrow(() -> in.malformed("a name is invalid")));
        BlockId parent = BlockId.read(in);
        Optional<Instant> confirmedAt = Optional.of(in.u64()).filter(time -> time > 0).map(Instant::ofEpochMilli);
        boolean isComplete = in.bool();
        return new LogEntry(
                branch,
                previous,
                parent,
                in.list(LEAST_ITEM_BYTES, () -> new LoggedBlock(in.hash(), in.bytes(), in.bytes())),
                in.list(LEAST_ITEM_BYTES, () -> new LoggedPayment(in.hash(), in.bytes(), in.bytes())),
                confirmedAt,
                isComplete);
    }
}
