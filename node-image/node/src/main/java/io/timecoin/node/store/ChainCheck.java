package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.UtxoAccumulator;
import java.nio.file.Path;
import java.util.Optional;

/** Checks that a store's contents are consistent, and throws {@link StoreRefused} if they are not. */
record ChainCheck(Path directory, ChainStore store) {
    /** Checks all block hashes and links, and the UTXO set against the head; returns the number of heights. */
    long all() {
        Optional<ChainState> head = store.head();
        long height = head.map(ChainState::height).orElse(-1L);
        long lowest = store.lowest();
        long begins = store.begins();
        Optional<Block> above = Optional.empty();
        for (long at = height; at >= 0; at--) {
            if (at > 0 && at < lowest) {
                if (at >= begins) {
                    checkCertificate(at);
                }
                above = Optional.empty();
                continue;
            }
            Block block = store.checked(at).block();
            if (above.isPresent() && !above.get().header().previousHash().equals(block.hash())) {
                throw StoreRefused.corrupt(
                        directory, "block " + (at + 1) + " does not follow block " + at);
            }
            above = Optional.of(block);
        }
        head.ifPresent(state -> checkOutputs(state.utxo()));
        return height + 1;
    }

    private void checkOutputs(UtxoAccumulator expected) {
        if (!store.money().accumulator().equals(expected)) {
            throw StoreRefused.corrupt(directory, "the UTXO set does not match the head");
        }
    }

    private void checkCertificate(long height) {
        if (store.existingCertificate(height).height() != height) {
            throw StoreRefused.corrupt(
                    directory, "the certificate at " + height + " is of another height");
        }
    }

    /** Checks the head against its block and certificate. */
    void head() {
        Optional<ChainState> head = store.head();
        if (head.isEmpty()) {
            if (store.money().block(0).isPresent()) {
                throw StoreRefused.corrupt(directory, "there are blocks and no head");
            }
            return;
        }
        CertifiedBlock block = store.checked(head.get().height());
        if (!block.block().hash().equals(head.get().hash())) {
            throw StoreRefused.corrupt(directory, "the head and its block differ");
        }
        // Genesis is certified by its hash alone.
        if (head.get().height() > 0
                && !block.certificate().utxo().equals(head.get().utxo().digest())) {
            throw StoreRefused.corrupt(
                    directory, "the UTXO accumulator does not match the head's certificate");
        }
    }
}
