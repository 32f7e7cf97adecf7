package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TransactionEffects;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.chain.UtxoOverlay;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.codec.CertificatePage;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.table.BlockHashIndex;
import io.timecoin.node.store.table.RowNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds all state derived from the blocks, including the membership, and checks the UTXO digest after each block
 * against its certificate (consensus.md, Faults). State is never taken from any other source. An interrupted rebuild
 * continues from its {@link RebuildCheckpoint}.
 */
final class Reindexer {
    private static final Logger LOG = LoggerFactory.getLogger("store");

    private static final String REPLAY = "the rebuild from the blocks";
    private static final String LINKING = "the index of finality certificates";

    /** Blocks per write batch. */
    private static final int BATCH_BLOCKS = 200;

    /** Transaction bytes that end a batch early: with their outputs they take about ten times as much heap. */
    private static final long BATCH_BYTES = 1L << 20;

    /** Certificate pages per read, up to a megabyte each. */
    private static final int PAGES = 16;

    private final Database database;
    private final ChainStore store;
    private final UtxoOverlay unspent;
    private final Genesis genesis;
    private final ChainState head;
    private final ProgressListener progress;
    private UtxoAccumulator accumulator = UtxoAccumulator.EMPTY;
    private Membership membership;

    /** A replayed block, with the new membership if the block changes it. */
    private record Step(Block block, List<UtxoChange> changes, Optional<Membership> membership) {}

    Reindexer(Database database, ChainStore store, Genesis genesis, ChainState head, ProgressListener progress) {
        this.database = database;
        this.store = store;
        this.genesis = genesis;
        this.head = head;
        this.progress = progress;
        this.membership = Membership.genesis(genesis.memberSet());
        this.unspent = new UtxoOverlay(store.ledger());
    }

    /** Replays all blocks up to the head. The derived data is marked as incomplete until that has finished. */
    void run() {
        try {
            Optional<RebuildCheckpoint> interrupted = RebuildCheckpoint.read(database.rows());
            if (interrupted.isPresent()) {
                check(interrupted.get());
                runFrom(interrupted.get());
                return;
            }
        } catch (StoreException e) {
            if (e.reason() != StoreException.Reason.CORRUPT) {
                throw e;
            }
            // The damage may lie in the rows of the interrupted attempt.
            LOG.warn("the rebuild cannot continue, and begins again: {}", e.getMessage());
        }
        progress.report(REPLAY, 0);
        clear();
        runFrom(RebuildCheckpoint.START);
    }

    private void check(RebuildCheckpoint from) {
        long last = from.nextHeight() - 1;
        if (last >= 0 && !store.existingCertificate(last).utxo().equals(from.outputs().digest())) {
            throw database.rows().corrupt("the checkpoint of the rebuild does not match certificate " + last);
        }
    }

    private void clear() {
        database.write(writes -> {
            writes.delete(Column.META, MetaKeys.INDEXED);
            writes.delete(Column.META, IndexBacklog.KEY);
            BlockHashIndex.invalidate(writes);
        });
        Column.derived().forEach(database::clear);
        database.write(writes -> {
            writes.delete(Column.META, MetaKeys.MEMBERSHIP);
            RebuildCheckpoint.START.put(writes);
        });
    }

    private void runFrom(RebuildCheckpoint from) {
        unspent.clear();
        accumulator = from.outputs();
        membership = store.membership().orElseGet(() -> Membership.genesis(genesis.memberSet()));
        replay(from.nextHeight());
        database.rows().pages(Column.APPROVALS, from.nextPage(), PAGES).forEach(this::linkCertificates);
        ChainState rebuilt =
                new ChainState(head.height(), head.hash(), head.timestamp(), accumulator, head.carriedFees());
        database.write(writes -> {
            CommitWriter.putHead(writes, rebuilt);
            RebuildCheckpoint.delete(writes);
        });
    }

    private void replay(long from) {
        List<Step> steps = new ArrayList<>();
        long bytes = 0;
        for (long height = from; height <= head.height(); height++) {
            progress.report(REPLAY, height / (head.height() + 1.0));
            steps.add(apply(store.checkedBlock(height)));
            bytes += steps.getLast().block().transactions().stream().mapToLong(Bincode::size).sum();
            if (steps.size() == BATCH_BLOCKS || bytes >= BATCH_BYTES || height == head.height()) {
                write(steps);
                steps.clear();
                bytes = 0;
            }
        }
    }

    /** Links the new index to the certificate pages, which cannot be derived from blocks and were kept. */
    private void linkCertificates(List<Database.Row> pages) {
        double first = StoreCodec.toHeight(pages.getFirst().key());
        progress.report(LINKING, Math.min(1, first / RowNumbers.first(head.height() + 1)));
        CompactIndex index = new CompactIndex(database.rows());
        database.write(writes -> {
            Bytes next = LedgerCodec.after(pages.getLast().key());
            new RebuildCheckpoint(head.height() + 1, accumulator, next).put(writes);
            for (Database.Row page : pages) {
                Optional<Long> number = Optional.of(StoreCodec.toHeight(page.key()));
                List<Hash> txids =
                        database.rows()
                                .decode(
                                        () -> "page " + page.key() + " of certificates",
                                        page.value(),
                                        CertificatePage::txids);
                for (Hash txid : txids) {
                    index.location(txid).ifPresent(location -> index.putLocation(writes, txid, location, number));
                }
            }
        });
    }

    private Step apply(CertifiedBlock certified) {
        Block block = certified.block();
        List<UtxoChange> changes =
                TransactionEffects.of(block, unspent)
                        .orElseThrow(() ->
                                database.rows()
                                        .corrupt("block " + block.height() + " spends an output that does not exist"));
        unspent.apply(changes);
        accumulator = accumulator.apply(changes);
        Hash expected = certified.certificate().utxo();
        if (!accumulator.digest().equals(expected)) {
            throw database.rows()
                    .corrupt(
                            "after block %d the outputs are %s and its certificate says %s"
                                    .formatted(block.height(), accumulator.digest(), expected));
        }
        return new Step(block, changes, membershipAfter(block));
    }

    private Optional<Membership> membershipAfter(Block block) {
        Membership before = membership;
        membership = before.after(block, genesis.type(), genesis.admission());
        return Optional.of(membership).filter(after -> !after.equals(before));
    }

    private void write(List<Step> steps) {
        database.write(writes -> {
            CommitWriter commits = new CommitWriter(new CompactIndex(database.rows()), writes);
            for (Step step : steps) {
                commits.put(step.block(), step.changes(), step.membership(), Map.of());
            }
            new RebuildCheckpoint(steps.getLast().block().height() + 1, accumulator, Bytes.EMPTY).put(writes);
        });
        unspent.clear();
    }
}
