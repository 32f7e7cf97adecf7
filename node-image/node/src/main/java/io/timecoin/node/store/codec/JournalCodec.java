package io.timecoin.node.store.codec;

import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.List;

/**
 * Encodes the journal of pending payments: their locks, approvals and certificates. A row is a list of entries, each
 * preceded by a type byte.
 */
public final class JournalCodec {
    private static final int LOCKED = 0;
    private static final int CONTESTED = 1;
    private static final int CERTIFIED = 2;
    private static final int SEALED = 3;
    private static final int DECIDED = 4;
    private static final int CLAIMED = 5;
    private static final int APPROVED = 6;
    private static final int BACKED = 7;
    private static final int FORGOTTEN = 8;
    private static final int DELETED = 9;

    private JournalCodec() {}

    /** Joins {@linkplain #encode encoded} entries into a row. */
    public static Bytes row(List<Bytes> entries) {
        long length = Long.BYTES;
        for (Bytes entry : entries) {
            length += entry.length();
        }
        BincodeWriter out = new BincodeWriter(length);
        return out.list(entries, out::raw).toBytes();
    }

    public static Bytes encode(JournalEntry entry) {
        BincodeWriter out = new BincodeWriter();
        write(out, entry);
        return out.toBytes();
    }

    private static void write(BincodeWriter out, JournalEntry entry) {
        switch (entry) {
            case JournalEntry.Locked(Transaction transaction, long lockedAt) ->
                    out.u8(LOCKED).bytes(Bincode.encode(transaction)).u64(lockedAt);
            case JournalEntry.Claimed(Transaction transaction, long set, long at) ->
                    out.u8(CLAIMED).bytes(Bincode.encode(transaction)).u64(set).u64(at);
            case JournalEntry.Approved(Hash txid, List<OutPoint> spends, long set, long at) ->
                    out.u8(APPROVED).raw(txid.bytes()).list(spends, out::outPoint).u64(set).u64(at);
            case JournalEntry.Backed(List<ClaimCertificate> claims) ->
                    out.u8(BACKED).bytes(CertificatePage.encodeClaims(claims));
            case JournalEntry.Forgotten() -> out.u8(FORGOTTEN);
            case JournalEntry.Deleted(Hash txid) -> out.u8(DELETED).raw(txid.bytes());
            case JournalEntry.Contested(OutPoint outpoint, long lockedAt) ->
                    out.u8(CONTESTED).outPoint(outpoint).u64(lockedAt);
            case JournalEntry.Certified(List<FinalityCertificate> certificates) ->
                    out.u8(CERTIFIED).bytes(CertificatePage.encode(certificates));
            case JournalEntry.Sealed(long page, List<Hash> txids) ->
                    out.u8(SEALED).u64(page).list(txids, txid -> out.raw(txid.bytes()));
            case JournalEntry.Decided(List<Hash> txids, List<OutPoint> spent) ->
                    out.u8(DECIDED).list(txids, txid -> out.raw(txid.bytes())).list(spent, out::outPoint);
        }
    }

    /** Decodes a row; throws {@link IllegalArgumentException} if it is malformed. */
    public static List<JournalEntry> decode(Bytes image) {
        return BincodeReader.readAll(image, in -> in.list(Byte.BYTES, () -> read(in)));
    }

    private static JournalEntry read(BincodeReader in) {
        int kind = in.u8();
        return switch (kind) {
            case LOCKED -> new JournalEntry.Locked(Bincode.decodeTransaction(in.bytes()), in.u64());
            case CONTESTED -> new JournalEntry.Contested(in.outPoint(), in.u64());
            case CERTIFIED -> new JournalEntry.Certified(CertificatePage.decode(in.bytes()));
            case SEALED -> new JournalEntry.Sealed(in.u64(), in.list(Hash.LENGTH, in::hash));
            case DECIDED ->
                    new JournalEntry.Decided(in.list(Hash.LENGTH, in::hash), in.list(Hash.LENGTH, in::outPoint));
            case CLAIMED -> new JournalEntry.Claimed(Bincode.decodeTransaction(in.bytes()), in.u64(), in.u64());
            case APPROVED ->
                    new JournalEntry.Approved(in.hash(), in.list(Hash.LENGTH, in::outPoint), in.u64(), in.u64());
            case BACKED -> new JournalEntry.Backed(CertificatePage.decodeClaims(in.bytes()));
            case FORGOTTEN -> new JournalEntry.Forgotten();
            case DELETED -> new JournalEntry.Deleted(in.hash());
            default -> throw in.malformed("there is no entry of kind " + kind);
        };
    }
}
