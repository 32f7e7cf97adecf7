package io.timecoin.node.finality.mempool;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Step;
import java.util.Map;
import java.util.Optional;

/**
 * Provides this node's finality certificates. They are read from disk, because with 100 masternodes each takes up to 60
 * kB of heap, and a mempool holds tens of thousands.
 */
public final class Certificates {
    /** The latest certificates are cached, because they reach the store only after the current event loop tick. */
    private static final int IN_MEMORY = 64;

    private final FinalityStore stored;
    private final Step<FinalityEffect> step;
    private final Map<Hash, FinalityCertificate> newest = new BoundedMap<>(IN_MEMORY);

    public Certificates(FinalityStore stored, Step<FinalityEffect> step) {
        this.stored = stored;
        this.step = step;
    }

    /** Returns the last stored certificate of a transaction, which may already be in a block. */
    public Optional<FinalityCertificate> find(Hash txid) {
        return Optional.ofNullable(newest.get(txid)).or(() -> stored.certificate(txid));
    }

    /** Like {@link #find}, for a transaction known not to be in a block. */
    public Optional<FinalityCertificate> findPending(Hash txid) {
        FinalityCertificate kept = newest.get(txid);
        return kept != null ? Optional.of(kept) : stored.pendingCertificate(txid);
    }

    /** Stores a certificate, replacing any other for the same transaction. */
    public void store(FinalityCertificate certificate) {
        newest.put(certificate.txid(), certificate);
        step.add(new FinalityEffect.Keep(certificate));
    }
}
