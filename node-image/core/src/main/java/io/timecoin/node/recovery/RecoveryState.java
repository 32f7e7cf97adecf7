package io.timecoin.node.recovery;

import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.SignedStatement;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * What a node stores about recoveries. Like its votes and locks, this is kept when a repair replaces the node's blocks,
 * because the node must not forget what it has signed.
 *
 * @param statement its newest statement; while there is one, the node neither votes nor approves
 * @param signed the record that it signed last, until that recovery is complete
 * @param completed the recoveries whose blocks it has committed, oldest first
 */
public record RecoveryState(
        Optional<SignedStatement> statement, Optional<RecoveryRecord> signed, List<RecoveryId> completed) {

    /** The state of a node that has seen no recovery. */
    public static final RecoveryState NONE = new RecoveryState(Optional.empty(), Optional.empty(), List.of());

    private static final int VERSION = 1;

    /** The index of a statement that is not in the record. An index avoids storing a full mempool twice. */
    private static final int NOT_IN_RECORD = -1;

    public RecoveryState {
        completed = List.copyOf(completed);
    }

    /** Whether this equals {@link #NONE}; called after every event. */
    public boolean isNone() {
        return statement.isEmpty() && signed.isEmpty() && completed.isEmpty();
    }

    /** Returns the stored form. */
    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter().u32(VERSION);
        int position = signed.flatMap(record -> statement.map(record.statements()::indexOf)).orElse(NOT_IN_RECORD);
        return out.list(signed.stream().toList(), record -> out.bytes(record.toBytes()))
                .u32(position)
                .list(
                        statement.filter(_ -> position == NOT_IN_RECORD).stream().toList(),
                        one -> out.bytes(one.toBytes()))
                .list(completed, id -> out.text(id.toString()))
                .toBytes();
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static RecoveryState fromBytes(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        int version = in.u32();
        if (version != VERSION) {
            throw in.malformed("version " + version + ", this node reads version " + VERSION);
        }
        Optional<RecoveryRecord> signed =
                in.list(Long.BYTES, () -> RecoveryRecord.fromBytes(in.bytes())).stream().findFirst();
        int position = in.u32();
        Optional<SignedStatement> apart =
                in.list(Long.BYTES, () -> SignedStatement.fromBytes(in.bytes())).stream().findFirst();
        List<SignedStatement> enclosed = signed.map(RecoveryRecord::statements).orElse(List.of());
        if (position < NOT_IN_RECORD || position >= enclosed.size()) {
            throw in.malformed("the record has no statement " + position);
        }
        RecoveryState state =
                new RecoveryState(
                        position == NOT_IN_RECORD ? apart : Optional.of(enclosed.get(position)),
                        signed,
                        in.list(Long.BYTES, () -> RecoveryId.parse(in.text())));
        in.end();
        return state;
    }
}
