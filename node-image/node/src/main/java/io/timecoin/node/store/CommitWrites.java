package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a block changes besides itself: the unspent outputs, their owners, and where to find what it did. */
final class CommitWrites {
    private final TransactionIndex index;
    private final RowWrites writes;

    CommitWrites(TransactionIndex index, RowWrites writes) {
        this.index = index;
        this.writes = writes;
    }

    /**
     * Adds the effects of a block.
     *
     * @param membership the masternodes after the block, where it changes anything about them
     * @param pages that hold the certificates of its transactions
     */
    void put(
            Block block,
            List<UtxoChange> changes,
            Optional<Membership> membership,
            Map<Hash, Long> pages) {
        Map<OutPoint, Utxo> spent = new LinkedHashMap<>();
        for (UtxoChange change : changes) {
            put(writes, change);
            if (change instanceof UtxoChange.Spent(Utxo utxo)) {
                spent.put(utxo.outpoint(), utxo);
            }
        }
        if (!spent.isEmpty()) {
            writes.put(
                    Column.UNDO,
                    StoreCodec.key(block.height()),
                    LedgerCodec.undo(List.copyOf(spent.values())));
        }
        for (int at = 0; at < block.transactions().size(); at++) {
            Hash txid = block.transactions().get(at).txid();
            index.putWithHistory(writes, block, at, spent, Optional.ofNullable(pages.get(txid)));
        }
        if (membership.isPresent()) {
            writes.put(Column.META, ChainStore.MEMBERSHIP, MembershipCodec.write(membership.get()));
            writes.put(Column.CHANGES, StoreCodec.key(block.height()), Bytes.EMPTY);
        }
    }

    /** Only the unspent outputs and their owners: of the blocks that led to them nothing is known. */
    static void create(RowWrites writes, List<Utxo> outputs) {
        outputs.forEach(output -> put(writes, new UtxoChange.Created(output)));
    }

    private static void put(RowWrites writes, UtxoChange change) {
        Utxo utxo = change.utxo();
        Bytes outpoint = Bincode.encode(utxo.outpoint());
        Bytes owner = LedgerCodec.ownerKey(utxo.scriptPubkey(), outpoint);
        switch (change) {
            case UtxoChange.Created _ -> {
                writes.put(Column.UTXOS, outpoint, Bincode.encode(utxo));
                writes.put(Column.OWNERS, owner, Bytes.EMPTY);
            }
            case UtxoChange.Spent _ -> {
                writes.delete(Column.UTXOS, outpoint);
                writes.delete(Column.OWNERS, owner);
            }
        }
    }
}
