package io.timecoin.node.finality.api;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.Optional;

/**
 * Why a voter asks the others for a block that settles. It sends the request as a claim of a fixed ID, which no
 * transaction has, so that the request is signed, relayed and bound to its voter set like any claim.
 */
public enum SettleRequest {
    /** It has held a claim for too long. */
    FROZEN_COIN("TIME settle request/1\n"),
    /** It has lost its locks, and signs nothing until its set ends. */
    LOST_LOCKS("TIME lost locks/1\n");

    @SuppressWarnings("ImmutableEnumChecker") // A hash never changes.
    private final Hash txid;

    SettleRequest(String domain) {
        this.txid = Sha256.hash(Bytes.utf8(domain));
    }

    /** Returns the ID that stands for this request among the claims of a batch. */
    public Hash txid() {
        return txid;
    }

    /** Returns the request that a batch makes. A request is always a batch by itself. */
    public static Optional<SettleRequest> of(ApprovalBatch batch) {
        if (!batch.txids().isEmpty() || batch.claims().size() != 1) {
            return Optional.empty();
        }
        for (SettleRequest request : values()) {
            if (request.txid.equals(batch.claims().getFirst())) {
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }
}
