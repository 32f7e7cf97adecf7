package io.timecoin.node.store;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.Optional;

/** Indexes each transaction's location, spent outputs and involved owners. It is derived from the blocks. */
sealed interface TransactionIndex permits CompactIndex, Format1Index {

    Optional<TransactionLocation> location(Hash txid);

    /** Returns the location of the transaction that spends an output. */
    Optional<TransactionLocation> spender(OutPoint outpoint);

    /** Returns the column whose keys are an owner's {@link #historyPrefix} followed by a location. */
    Column historyColumn();

    Bytes historyPrefix(Bytes script);
}
