package io.timecoin.node.certificate.finality;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One part of a voter's list of the unconfirmed transactions that it has locked, sent when a voter set has ended
 * (old-locks.md, Lock handover). By signing it, the voter promises to approve nothing more in that set. A long list is
 * split into several parts, each signed separately.
 *
 * @param set number of the voter set that has ended
 * @param whole hash of all transaction IDs of the report, the same in every part
 * @param part from 0
 * @param txids at most {@link #MAX_TRANSACTIONS}; empty if nothing is locked
 * @param takenOver present if the masternode completed the set's lock handover, so that its report covers all voters
 */
public record LockReport(
        long set,
        Hash whole,
        int part,
        int parts,
        List<Hash> txids,
        PublicKey voter,
        Signature signature,
        Optional<Signature> takenOver) {
    /** Maximum number of transactions in one part. */
    public static final int MAX_TRANSACTIONS = ApprovalBatch.MAX_TRANSACTIONS;

    /** Maximum number of parts: enough for a full mempool of locked transactions and as many abandoned ones. */
    public static final int MAX_PARTS = 128;

    /** Maximum number of transactions in a whole report. */
    public static final int MAX_REPORTED = MAX_PARTS * MAX_TRANSACTIONS;

    private static final Bytes DOMAIN = Bytes.utf8("TIME lock report/1\n");
    private static final Bytes TAKEN_OVER = Bytes.utf8("TIME locks taken over/1\n");

    public LockReport {
        txids = List.copyOf(txids);
        if (txids.size() > MAX_TRANSACTIONS || parts < 1 || parts > MAX_PARTS || part < 0 || part >= parts) {
            throw new IllegalArgumentException(
                    "part %d of %d with %d transactions".formatted(part, parts, txids.size()));
        }
    }

    /**
     * Signs all parts of a report. The caller must not approve anything more in the set.
     *
     * @param takenOver whether the caller has completed the lock handover for the set
     */
    public static List<LockReport> sign(Hash chainId, long set, List<Hash> txids, boolean takenOver, Signer signer) {
        Hash whole = Sha256.hash(joined(txids));
        Optional<Signature> word =
                takenOver ? Optional.of(signer.sign(takenOverBytes(chainId, set, whole))) : Optional.empty();
        int parts = Math.max(1, (txids.size() + MAX_TRANSACTIONS - 1) / MAX_TRANSACTIONS);
        List<LockReport> reports = new ArrayList<>();
        for (int part = 0; part < parts; part++) {
            List<Hash> own =
                    txids.subList(part * MAX_TRANSACTIONS, Math.min((part + 1) * MAX_TRANSACTIONS, txids.size()));
            Bytes message = signedBytes(chainId, set, whole, part, parts, own);
            reports.add(new LockReport(set, whole, part, parts, own, signer.publicKey(), signer.sign(message), word));
        }
        return reports;
    }

    /** Returns the bytes that {@link #signature} covers. */
    public Bytes signedBytes(Hash chainId) {
        return signedBytes(chainId, set, whole, part, parts, txids);
    }

    /** Returns the bytes that {@link #takenOver} covers. */
    public Bytes takenOverBytes(Hash chainId) {
        return takenOverBytes(chainId, set, whole);
    }

    private static Bytes takenOverBytes(Hash chainId, long set, Hash whole) {
        return Sha256.hash(TAKEN_OVER, chainId.bytes(), LittleEndian.u64(set), whole.bytes()).bytes();
    }

    private static Bytes signedBytes(Hash chainId, long set, Hash whole, int part, int parts, List<Hash> txids) {
        return Sha256.hash(
                        DOMAIN,
                        chainId.bytes(),
                        LittleEndian.u64(set),
                        whole.bytes(),
                        LittleEndian.u32(part),
                        LittleEndian.u32(parts),
                        joined(txids))
                .bytes();
    }

    private static Bytes joined(List<Hash> txids) {
        byte[] all = new byte[txids.size() * Hash.LENGTH];
        for (int i = 0; i < txids.size(); i++) {
            System.arraycopy(txids.get(i).bytes().toArray(), 0, all, i * Hash.LENGTH, Hash.LENGTH);
        }
        return Bytes.of(all);
    }
}
