package io.timecoin.node.core;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.recovery.RecoveryState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What is to be on disk before any {@link Act} of the same step, or of a later one, is done. */
public sealed interface Write extends NodeEffect {
    /** What this node has signed and seen at the height being decided, in place of what is stored. */
    record KeepRecord(Bytes consensusRecord) implements Write {}

    /**
     * A block as the new head, together with what it does to the UTXO set.
     *
     * @param after the state of the chain with the block
     * @param membership the masternodes after it, where the block changes anything about them
     */
    record Commit(
            CertifiedBlock block,
            ChainState after,
            List<UtxoChange> changes,
            Optional<Membership> membership)
            implements Write {
        public Commit {
            changes = List.copyOf(changes);
        }
    }

    /** A block right below those that are stored; of its height a certificate may be there. */
    record KeepOld(CertifiedBlock block) implements Write {}

    /** A certificate with more signatures for a block that is already stored. */
    record ReplaceCertificate(CommitCertificate certificate) implements Write {}

    /**
     * That every input of the transaction is locked for it, and the transaction.
     *
     * @param lockedAt seconds since 1970
     */
    record Lock(Transaction transaction, long lockedAt) implements Write {}

    /**
     * That the output is locked for no transaction at all.
     *
     * @param lockedAt seconds since 1970
     */
    record Contest(OutPoint outpoint, long lockedAt) implements Write {}

    /** That the locks of all sets of masternodes before this one are taken over. */
    record Adopted(long set) implements Write {}

    /** A payment that a lock report names. */
    record KeepReported(ReportedPayment payment) implements Write {}

    /** Deletes the reported payment, which awaits this parent. */
    record DeleteReported(Hash txid, Hash awaited) implements Write {}

    /** Deletes all reported payments. */
    record ClearReported() implements Write {}

    /** That the key approves no payments up to this height, because its earlier locks are lost; 0 ends that. */
    record Abstain(long through) implements Write {}

    /** What this node has declared, signed and completed in recoveries, in place of what is stored. */
    record KeepRecovery(RecoveryState state) implements Write {}

    /** The certificate of a transaction. */
    record KeepCertificate(FinalityCertificate certificate) implements Write {}

    /** What proves a masternode faulty; of each masternode the newest proof of its kind is enough. */
    record KeepEvidence(Evidence evidence) implements Write {}

    /** How long masternodes have been silent, in place of what is stored. */
    record KeepAbsences(SortedMap<PublicKey, Duration> absences) implements Write {}

    /** How many slots the chain has missed. */
    record CountMissedSlots(long count) implements Write {}

    /**
     * That the outputs are not those that the masternodes have certified: they are made anew from the blocks when the
     * store is opened next (consensus.md, Faults).
     *
     * @param height of the block that does not go onto them
     */
    record Rebuild(long height) implements Write {}
}
