package io.timecoin.node.certificate.finality;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Proves that a transaction is final: approvals from a quorum of one voter set (finality.md). Anyone who knows the
 * chain ID and the members of the set can verify it.
 *
 * @param set number of the voter set; the genesis set is 0
 * @param approvals sorted by voter. Of several approvals of one voter only the first is kept: releases before 1.7.0
 *     store and relay certificates that a faulty voter has padded, and such a one may be the only certificate
 */
public record FinalityCertificate(Hash txid, long set, List<Approval> approvals) {
    private static final int MIN_STEP_BYTES = 1 + Hash.LENGTH;
    private static final int MIN_APPROVAL_BYTES = PublicKey.LENGTH + Signature.LENGTH + Long.BYTES;

    public FinalityCertificate {
        approvals = oneOfEachVoter(approvals);
    }

    static List<Approval> oneOfEachVoter(List<Approval> approvals) {
        return isCanonical(approvals) ? List.copyOf(approvals) : canonical(approvals);
    }

    private static boolean isCanonical(List<Approval> approvals) {
        for (int i = 1; i < approvals.size(); i++) {
            if (approvals.get(i - 1).voter().compareTo(approvals.get(i).voter()) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static List<Approval> canonical(List<Approval> approvals) {
        SortedMap<PublicKey, Approval> byVoter = new TreeMap<>();
        approvals.forEach(approval -> byVoter.putIfAbsent(approval.voter(), approval));
        return List.copyOf(byVoter.values());
    }

    /** Serializes the certificate with the encoding of protocol.md, Types. */
    public Bytes toBytes() {
        BincodeWriter out = new BincodeWriter().raw(txid.bytes()).u64(set);
        return out.list(approvals, approval -> write(out, approval)).toBytes();
    }

    /**
     * Deserializes the output of {@link #toBytes}.
     *
     * @throws io.timecoin.node.chain.BincodeException if the input is malformed
     */
    public static FinalityCertificate fromBytes(Bytes image) {
        return BincodeReader.readAll(
                image,
                in ->
                        new FinalityCertificate(
                                in.hash(), in.u64(), in.list(MIN_APPROVAL_BYTES, () -> readApproval(in))));
    }

    private static void write(BincodeWriter out, Approval approval) {
        out.raw(approval.voter().bytes()).raw(approval.signature().bytes());
        out.list(approval.path().steps(), step -> out.bool(step.left()).raw(step.sibling().bytes()));
    }

    private static Approval readApproval(BincodeReader in) {
        return new Approval(
                in.publicKey(),
                in.signature(),
                new MerklePath(in.list(MIN_STEP_BYTES, () -> new MerklePath.Step(in.bool(), in.hash()))));
    }
}
