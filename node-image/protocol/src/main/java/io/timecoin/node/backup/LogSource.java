package io.timecoin.node.backup;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the uploader of a continuous backup asks a mirror. The mirror remembers nothing about the log, so either may
 * restart at any time. Every method throws {@link IOException} while the mirror cannot answer.
 */
public interface LogSource {
    /** The HTTP path of {@link #state}. All four are called with POST, and have bodies in the encoding of blocks. */
    String STATE = "/v1/state";

    /** The HTTP path of {@link #genesis}. */
    String GENESIS = "/v1/genesis";

    /** The HTTP path of {@link #blockHash}. */
    String BLOCK_HASH = "/v1/block-hash";

    /** The HTTP path of {@link #next}. */
    String NEXT = "/v1/next";

    /**
     * Where a mirror stands.
     *
     * @param isSynced whether it has caught up with its peers
     * @param peers how many it is connected to
     */
    record MirrorState(Hash genesis, BranchName branch, long height, boolean isSynced, int peers) {
        public Bytes toBytes() {
            return new BincodeWriter()
                    .raw(genesis.bytes())
                    .text(branch.toString())
                    .u64(height)
                    .bool(isSynced)
                    .u32(peers)
                    .toBytes();
        }

        public static MirrorState fromBytes(Bytes image) {
            return BincodeReader.readAll(
                    image, in -> new MirrorState(in.hash(), BranchName.read(in), in.u64(), in.bool(), in.u32()));
        }
    }

    /**
     * What a log has.
     *
     * @param payments its final payments that are in none of its blocks
     */
    record Cursor(BlockId head, Set<Hash> payments) {
        public Cursor {
            payments = Set.copyOf(payments);
        }

        public Bytes toBytes() {
            BincodeWriter out = new BincodeWriter();
            head.write(out);
            return out.list(List.copyOf(payments), txid -> out.raw(txid.bytes())).toBytes();
        }

        public static Cursor fromBytes(Bytes image) {
            return BincodeReader.readAll(
                    image, in -> new Cursor(BlockId.read(in), Set.copyOf(in.list(Hash.LENGTH, in::hash))));
        }
    }

    /**
     * What follows a {@link Cursor}.
     *
     * @param entry without its predecessor; empty if nothing is new
     * @param cursor what the log has with that entry
     */
    record Increment(LogEntry entry, Cursor cursor) {
        public Bytes toBytes() {
            BincodeWriter out = new BincodeWriter();
            entry.write(out);
            return out.bytes(cursor.toBytes()).toBytes();
        }

        public static Increment fromBytes(Bytes image) {
            return BincodeReader.readAll(image, in -> new Increment(LogEntry.read(in), Cursor.fromBytes(in.bytes())));
        }
    }

    MirrorState state() throws IOException;

    /** Returns the content of {@code genesis.json}. */
    Bytes genesis() throws IOException;

    /** Returns the hash of a block; empty if the mirror lacks it. */
    Optional<Hash> blockHash(long height) throws IOException;

    /** Returns the next entry of a log. Its work is bounded, however long the chain is. */
    Increment next(Cursor cursor) throws IOException;
}
