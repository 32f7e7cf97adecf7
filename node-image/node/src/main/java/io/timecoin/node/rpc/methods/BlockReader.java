package io.timecoin.node.rpc.methods;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.Map;
import java.util.Optional;

/** Reads confirmed transactions for one call, caching the last block so that consecutive positions share a read. */
final class BlockReader {
    private final NodeQuery node;
    private long height = -1;
    private Optional<Block> block = Optional.empty();
    private Map<OutPoint, Utxo> spent = Map.of();

    /**
     * A transaction in a block.
     *
     * @param spent the outputs that the block spends, as far as this node knows them
     */
    record Confirmed(Transaction transaction, Block block, Map<OutPoint, Utxo> spent) {}

    BlockReader(NodeQuery node) {
        this.node = node;
    }

    /** Returns empty if the block has been pruned since the position was read. */
    Optional<Confirmed> at(TransactionLocation location) throws InterruptedException {
        if (location.height() != height) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the caller has gone");
            }
            height = location.height();
            // Read the undo data first: if the block is still there afterwards, neither was pruned.
            spent = node.ledger().spentOutputs(height);
            block = node.block(height).map(CertifiedBlock::block);
        }
        return block.map(found -> new Confirmed(found.transactions().get(location.index()), found, spent));
    }
}
