package io.timecoin.node.finality.pool;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Step;
import java.util.Map;
import java.util.Optional;

/**
 * The finality certificates that this node keeps. They are read from disk: with 100 masternodes one takes up to 60 kB of heap,
 * and a mempool holds tens of thousands.
 */
public final class Certificates {
    /** The newest ones stay in memory, because the store has them only after the current tick of the event loop. */
    private static final int IN_MEMORY = 64;

    private final FinalityStore stored;
    private final Step<FinalityEffect> step;
    private final Map<Hash, FinalityCertificate> newest = new BoundedMap<>(IN_MEMORY);

    public Certificates(FinalityStore stored, Step<FinalityEffect> step) {
        this.stored = stored;
        this.step = step;
    }

    /** The certificate that was kept last for a transaction, which may be in a block. */
    public Optional<FinalityCertificate> find(Hash txid) {
        return Optional.ofNullable(newest.get(txid)).or(() -> stored.certificate(txid));
    }

    /** The same for a transaction that is known to be in no block. */
    public Optional<FinalityCertificate> findPending(Hash txid) {
        FinalityCertificate kept = newest.get(txid);
        return kept != null ? Optional.of(kept) : stored.pendingCertificate(txid);
    }

    /** Stores a certificate in place of any other of its transaction. */
    public void keep(FinalityCertificate certificate) {
        newest.put(certificate.txid(), certificate);
        step.add(new FinalityEffect.Keep(certificate));
    }
}
