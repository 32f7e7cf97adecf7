package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;
import java.util.Optional;

/** Checks that a store's contents are consistent, and throws {@link StoreException} if they are not. */
record ConsistencyCheck(Path directory, ChainStore store) {
    /** Checks all block hashes and links, and the UTXO set against the head; returns the number of heights. */
    long checkAll() {
        Optional<ChainState> head = store.head();
        long height = head.map(ChainState::height).orElse(-1L);
        long lowest = store.lowest();
        long begins = store.baseHeight();
        Optional<Block> above = Optional.empty();
        for (long at = height; at >= 0; at--) {
            if (at > 0 && at < lowest) {
                if (at >= begins) {
                    checkCertificate(at);
                }
                above = Optional.empty();
                continue;
            }
            Block block = store.checkedBlock(at).block();
            if (above.isPresent() && !above.get().header().previousHash().equals(block.hash())) {
                throw StoreException.corrupt(directory, "block " + (at + 1) + " does not follow block " + at);
            }
            above = Optional.of(block);
        }
        head.ifPresent(state -> checkOutputs(state.utxo()));
        return height + 1;
    }

    private void checkOutputs(UtxoAccumulator expected) {
        if (!store.ledger().accumulator().equals(expected)) {
            throw StoreException.corrupt(directory, "the UTXO set does not match the head");
        }
    }

    private void checkCertificate(long height) {
        if (store.existingCertificate(height).height() != height) {
            throw StoreException.corrupt(directory, "the certificate at " + height + " is of another height");
        }
    }

    /** Checks the head against its block and certificate. */
    void checkHead() {
        Optional<ChainState> head = store.head();
        if (head.isEmpty()) {
            if (store.ledger().block(0).isPresent()) {
                throw StoreException.corrupt(directory, "there are blocks and no head");
            }
            return;
        }
        CertifiedBlock block = store.checkedBlock(head.get().height());
        if (!block.block().hash().equals(head.get().hash())) {
            throw StoreException.corrupt(directory, "the head and its block differ");
        }
        // Genesis is certified by its hash alone.
        if (head.get().height() > 0 && !block.certificate().utxo().equals(head.get().utxo().digest())) {
            throw StoreException.corrupt(directory, "the UTXO accumulator does not match the head's certificate");
        }
    }
}
