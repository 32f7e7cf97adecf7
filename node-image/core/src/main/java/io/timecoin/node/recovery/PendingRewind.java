package io.timecoin.node.recovery;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import java.time.Instant;
import java.util.Optional;

/**
 * Marks a store that was restored with {@code --rewind}, until the chain has the rewind block that begins the new
 * branch (rewind.md, How a rewind works).
 *
 * @param head the height of the store's head at the restore. An older release ignores this mark, so the mark is void
 *     once such a release has added a block
 * @param since when the node first started after the restore; empty until then
 */
public record PendingRewind(long head, Optional<Instant> since) {
    /** Returns the declaration for a store that has just been restored. */
    public static PendingRewind declaredAt(long head) {
        return new PendingRewind(head, Optional.empty());
    }

    /** Returns the stored form. */
    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter().u64(head);
        return out.list(since.stream().toList(), time -> out.u64(time.toEpochMilli())).toBytes();
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static PendingRewind fromBytes(Bytes image) {
        return BincodeReader.readAll(
                image,
                in ->
                        new PendingRewind(
                                in.u64(),
                                in.list(Long.BYTES, () -> Instant.ofEpochMilli(in.u64())).stream().findFirst()));
    }
}
