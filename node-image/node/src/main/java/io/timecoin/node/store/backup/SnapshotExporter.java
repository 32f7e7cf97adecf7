package io.timecoin.node.store.backup;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ParallelAccumulator;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.codec.SnapshotFile;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the UTXO set after one block, with its proof, from a store that does not change meanwhile. */
final class SnapshotExporter {
    private final Path directory;
    private final Genesis genesis;
    private final ChainStore store;
    private final CertifiedBlock head;
    private final HistoricalUtxoSet outputs;

    /** Prepares the export of the UTXO set after the block at this height. */
    SnapshotExporter(Path directory, Genesis genesis, ChainStore store, long height) {
        this.directory = directory;
        this.genesis = genesis;
        this.store = store;
        this.head =
                store.block(height)
                        .filter(_ -> height > 0)
                        .orElseThrow(() -> StoreException.noSuchHeight(directory, height, "its block is not stored"));
        this.outputs = new HistoricalUtxoSet(store, height, HistoricalUtxoSet.MAX_DIFFERENCES);
    }

    /** Writes the snapshot in verification order, and checks the UTXO set against the certificate. */
    long writeTo(SnapshotFile.Out out, ProgressListener progress) throws IOException {
        out.writeRecord(genesis.hash().bytes());
        write(out, head);
        writeChanges(out);
        writeHeaders(out, progress);
        return writeOutputs(out, progress);
    }

    private static void write(SnapshotFile.Out out, CertifiedBlock block) throws IOException {
        out.writeRecord(Bincode.encode(block.block()));
        out.writeRecord(StoreCodec.ofCertificate(block.certificate()));
    }

    /** Writes the blocks that changed the membership, from which a reader derives the voters since genesis. */
    private void writeChanges(SnapshotFile.Out out) throws IOException {
        if (store.lowest() > 1 && !hasVotersOfGenesis()) {
            throw StoreException.noSuchHeight(
                    directory,
                    head.height(),
                    "the membership of this network can change, and the headers below %d, which link those changes to the chain, are pruned"
                            .formatted(store.lowest()));
        }
        for (long height : store.membershipChanges(0, Integer.MAX_VALUE)) {
            if (height < head.height()) {
                write(out, store.existingBlock(height));
            }
        }
        out.end();
    }

    /** The blocks that settle a closed chain need no link: the voters of the genesis have signed them, and the head. */
    private boolean hasVotersOfGenesis() {
        return genesis.admission() == AdmissionRule.CLOSED
                && store.membershipChanges(0, Integer.MAX_VALUE).stream()
                        .allMatch(height ->
                                store.block(height)
                                        .flatMap(change -> BlockTerms.of(change.block()))
                                        .filter(BlockTerms::settles)
                                        .isPresent());
    }

    /** Writes the headers from the one below the head down to the lowest stored block. */
    private void writeHeaders(SnapshotFile.Out out, ProgressListener progress) throws IOException {
        for (long height = head.height() - 1; height >= store.lowest(); height--) {
            out.writeRecord(Bincode.encode(store.existingBlock(height).block().header()));
            progress.report(ProgressListener.HEADERS, 1 - (double) height / head.height());
        }
        out.end();
    }

    private long writeOutputs(SnapshotFile.Out out, ProgressListener progress) throws IOException {
        long count = 0;
        UtxoAccumulator sum = UtxoAccumulator.EMPTY;
        for (List<Utxo> page = outputs.next(); !page.isEmpty(); page = outputs.next()) {
            sum = sum.plus(ParallelAccumulator.of(page));
            for (Utxo output : page) {
                out.writeRecord(Bincode.encode(output));
                count++;
            }
            progress.report(ProgressListener.UTXO_SET, page.getLast().outpoint().txid());
        }
        out.end();
        out.writeNumber(count);
        if (!sum.digest().equals(head.certificate().utxo())) {
            throw StoreException.corrupt(
                    directory, "the outputs after block %d do not match its certificate".formatted(head.height()));
        }
        return count;
    }
}
