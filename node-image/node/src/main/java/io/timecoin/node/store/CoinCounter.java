package io.timecoin.node.store;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.query.CoinCount;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Brings a {@link CoinCount} to the head of one snapshot, in steps of some milliseconds. It first applies the blocks
 * since the count's own, and then counts the outputs that the count has not passed. The result of every step is exact
 * for its block, so a later snapshot can continue it, and a commit does no work for it.
 */
final class CoinCounter {
    /** Outputs that one step finds through the owner index, with a lookup for each. */
    static final int INDEX_PAGE = 2_048;

    /** Rows of the UTXO set that one step reads in sequence, of any owner. */
    private static final int SCAN_PAGE = 4_096;

    /** A lookup costs about as much as this many rows in sequence. */
    private static final int LOOKUP_COST = 8;

    /** Entries of the owner's history whose blocks one step applies. */
    private static final int HISTORY_PAGE = 32;

    /** Applying a block costs about as much as counting this many coins, besides its transactions. */
    private static final int BLOCK_COST = 16;

    /** Each transaction of that block costs about as much as counting this many coins. */
    private static final int TRANSACTION_COST = 4;

    private final RowReader rows;
    private final LedgerStore ledger;
    private final Bytes owner;
    private final ChainState head;

    /** The cost of the blocks applied so far, in coins. */
    private long replayCost;

    private boolean scansNext;

    /** Both readers must be of one snapshot, in which the index is complete. */
    CoinCounter(RowReader rows, LedgerStore ledger, Bytes owner) {
        this.rows = rows;
        this.ledger = ledger;
        this.owner = owner;
        this.head = ledger.head();
    }

    /** See {@link LedgerStore#countCoins}. */
    Optional<CoinCount> count(CoinCount known, Predicate<CoinCount> proceed) {
        CoinCount count = known;
        while (!isDone(count)) {
            count = step(count);
            if (!isDone(count) && !proceed.test(count)) {
                return Optional.empty();
            }
        }
        return Optional.of(count);
    }

    private boolean isDone(CoinCount count) {
        return count.isComplete() && isAtHead(count);
    }

    private boolean isAtHead(CoinCount count) {
        return count.block().equals(head.hash());
    }

    private CoinCount step(CoinCount count) {
        CoinCount current =
                isAtHead(count) ? count : follow(count).orElse(CoinCount.NONE.at(head.height(), head.hash()));
        if (!isAtHead(current) || current.isComplete()) {
            return current;
        }
        return scansNext ? scan(current) : lookUp(current);
    }

    /** Applies the next blocks that involve the owner; empty if counting again is necessary or cheaper. */
    private Optional<CoinCount> follow(CoinCount count) {
        if (!leadsToHead(count)) {
            return Optional.empty();
        }
        List<TransactionLocation> entries =
                ledger.historyAfter(
                        owner, Optional.of(new TransactionLocation(count.height(), Integer.MAX_VALUE)), HISTORY_PAGE);
        CoinCount reached = count;
        long costBefore = replayCost;
        for (TransactionLocation entry : entries) {
            if (entry.height() > reached.height()) {
                // The position is a lower bound of the block's size that costs no read.
                if (replayCost + cost(entry.index()) > count.coins()) {
                    return Optional.empty();
                }
                reached = apply(reached, entry.height());
                // A large block ends the step, so that the caller can yield or give up.
                if (replayCost - costBefore >= INDEX_PAGE) {
                    return Optional.of(reached);
                }
            }
        }
        return Optional.of(entries.size() < HISTORY_PAGE ? reached.at(head.height(), head.hash()) : reached);
    }

    /** Whether the count's block is in this chain, and no later one is pruned. */
    private boolean leadsToHead(CoinCount count) {
        return count.height() + 1 >= ledger.lowest()
                && count.height() < head.height()
                && rows.get(
                                Column.CERTIFICATES,
                                StoreCodec.key(count.height()),
                                () -> "certificate " + count.height(),
                                StoreCodec::toCertificate)
                        .filter(certificate -> certificate.block().equals(count.block()))
                        .isPresent();
    }

    private static long cost(int transactions) {
        return BLOCK_COST + (long) TRANSACTION_COST * transactions;
    }

    private CoinCount apply(CoinCount count, long height) {
        Block block = ledger.block(height).orElseThrow(() -> rows.corrupt("block " + height + " is missing"));
        replayCost += cost(block.transactions().size());
        Stream<Utxo> created =
                block.transactions().stream()
                        .filter(transaction ->
                                transaction.outputs().stream().anyMatch(output -> isOwned(output.scriptPubkey())))
                        .flatMap(transaction -> Utxo.createdBy(transaction).stream());
        LongSummaryStatistics gained = covered(created, count);
        LongSummaryStatistics lost = covered(ledger.spentBy(height).stream(), count);
        return count.plus(gained.getCount() - lost.getCount(), gained.getSum() - lost.getSum())
                .at(height, block.hash());
    }

    /** Sums the owner's outputs that the count has passed; it finds the others when it gets there. */
    private LongSummaryStatistics covered(Stream<Utxo> outputs, CoinCount count) {
        return outputs.filter(utxo -> isOwned(utxo.scriptPubkey()) && count.covers(utxo.outpoint()))
                .mapToLong(Utxo::value)
                .summaryStatistics();
    }

    private boolean isOwned(Bytes script) {
        return OutputOwner.account(script).equals(owner);
    }

    private CoinCount lookUp(CoinCount count) {
        List<Utxo> page = ledger.outputsOf(owner, count.last(), INDEX_PAGE);
        CoinCount sum = count.plus(page.size(), page.stream().mapToLong(Utxo::value).sum());
        // A scan shows whether the owner has enough of all outputs to make more scans cheaper.
        scansNext = true;
        return page.size() < INDEX_PAGE ? sum.completed() : sum.through(page.getLast().outpoint());
    }

    private CoinCount scan(CoinCount count) {
        ScannedPage page = new ScannedPage();
        Bytes from = count.last().map(Bincode::encode).map(LedgerCodec::after).orElse(Bytes.EMPTY);
        int read = rows.visitValues(Column.UTXOS, from, SCAN_PAGE, page);
        CoinCount sum = count.plus(page.coins, page.units);
        scansNext = page.coins * LOOKUP_COST >= SCAN_PAGE;
        return read < SCAN_PAGE ? sum.completed() : sum.through(decode(page.last).outpoint());
    }

    private Utxo decode(Bytes output) {
        return rows.decode(() -> "an output", output, Bincode::decodeUtxo);
    }

    /** Sums the owner's outputs among encoded ones. Decoding them all would take longer than reading them. */
    private final class ScannedPage implements Consumer<Bytes> {
        private long coins;
        private long units;
        private Bytes last = Bytes.EMPTY;

        @Override
        public void accept(Bytes output) {
            last = output;
            if (LedgerCodec.hasShortScript(output)
                    ? LedgerCodec.hasScript(output, owner)
                    : isOwned(decode(output).scriptPubkey())) {
                coins++;
                units = Math.addExact(units, LedgerCodec.outputValue(output));
            }
        }
    }
}
