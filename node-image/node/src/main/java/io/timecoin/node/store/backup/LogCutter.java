package io.timecoin.node.store.backup;

import io.timecoin.node.backup.BlockId;
import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.codec.StoreCodec;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Cuts the next entry of a continuous backup from a mirror's store, which may be ahead of the other components.
 *
 * @param height the mirror's height at one moment
 * @param membership after that block
 * @param recoveryHeight that of the newest recovery block up to there; 0 if there is none
 * @param payments the final ones that were in no block at that moment, parents first
 * @param confirmedAt the time up to which the mirror had everything that its peers called final
 */
public record LogCutter(
        ChainStore store,
        long height,
        Membership membership,
        long recoveryHeight,
        List<Transaction> payments,
        Optional<Instant> confirmedAt) {

    /** Returns the name of the log to which this chain belongs. */
    public BranchName branch() {
        long first = Math.max(membership.branch().height(), recoveryHeight);
        return BranchName.of(
                new BlockId(first, store.certificate(first).map(CommitCertificate::block).orElse(Hash.ZERO)));
    }

    /**
     * Returns what follows the cursor. Payments come only after all blocks, because they may spend their coins.
     *
     * @throws IOException if the mirror does not have the cursor's block, or the next one
     */
    public LogSource.Increment next(LogSource.Cursor cursor) throws IOException {
        BlockId parent = cursor.head();
        if (parent.height() > height) {
            throw new IOException("the mirror is at height %d, and the log at %d".formatted(height, parent.height()));
        }
        if (store.certificate(parent.height()).filter(known -> known.block().equals(parent.hash())).isEmpty()) {
            throw new IOException("the mirror does not have block %d of the log".formatted(parent.height()));
        }
        long room = LogEntry.TARGET_BYTES;
        List<LogEntry.LoggedBlock> blocks = new ArrayList<>();
        for (long next = parent.height() + 1; next <= height && room > 0; next++) {
            blocks.add(logged(next));
            room -= blocks.getLast().size();
        }
        boolean isComplete = parent.height() + blocks.size() == height;
        List<LogEntry.LoggedPayment> added = new ArrayList<>();
        Set<Hash> logged = new HashSet<>();
        // A certificate ages with each change of the voters, who then approve the payment again.
        boolean hasNewVoters = store.membershipChanges(parent.height(), 1).stream().anyMatch(at -> at <= height);
        for (Transaction payment : payments) {
            if (!hasNewVoters && cursor.payments().contains(payment.txid())) {
                logged.add(payment.txid());
                continue;
            }
            Optional<LogEntry.LoggedPayment> next = room > 0 ? logged(payment) : Optional.empty();
            if (next.isPresent()) {
                added.add(next.get());
                logged.add(payment.txid());
                room -= next.get().size();
            }
            isComplete &= next.isPresent();
        }
        LogEntry entry = new LogEntry(branch(), Optional.empty(), parent, blocks, added, confirmedAt, isComplete);
        return new LogSource.Increment(entry, new LogSource.Cursor(entry.head(), logged));
    }

    private LogEntry.LoggedBlock logged(long at) throws IOException {
        CertifiedBlock block =
                store.block(at).orElseThrow(() -> new IOException("the mirror has yet to fetch block " + at));
        return new LogEntry.LoggedBlock(
                block.block().hash(), Bincode.encode(block.block()), StoreCodec.ofCertificate(block.certificate()));
    }

    /** Empty if a later voter set has replaced the certificate meanwhile, which a restore could not verify yet. */
    private Optional<LogEntry.LoggedPayment> logged(Transaction payment) {
        return store.ledger()
                .certificate(payment.txid())
                .filter(certificate -> certificate.set() <= membership.number())
                .map(certificate ->
                        new LogEntry.LoggedPayment(payment.txid(), Bincode.encode(payment), certificate.toBytes()));
    }
}
